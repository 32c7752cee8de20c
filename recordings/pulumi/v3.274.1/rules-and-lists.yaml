format: 2
scenario: rules-and-lists
description: What `protect` and `autoDeploy` need to know, and lists whose items shift. Each stack and each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:0b15c5584ed1f70d7ff36ae4b4e41e5cffe79994ab81dfbb05d715e810dab9ef
scenario_digest: sha256:adeb6836a717813fe10b835921259c68
steps:
- preview: preview
  files:
    lab/Pulumi.by-rule.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.lists.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import pulumi
      from shelf import EDITED, STACK, change, crate, item

      def rule(port, source="10.0.0.0/16", **more):
          return {"port": port, "source": source, "protocol": "tcp", **more}

      if STACK == "by-rule":
          item("updated", text=change("old", "new"))
          item("unchanged")
      else:
          item("inserted", tags=change(["a", "b", "c"], ["x", "a", "b", "c"]))
          item("removed", tags=change(["x", "a", "b"], ["a", "b"]))
          item("reordered", tags=change(["a", "b", "c"], ["c", "a", "b"]))
          item("not-shifted", tags=change(["a", "b"], ["a", "c", "d"]))
          secret = pulumi.Output.secret("CANARY-secret-in-list")
          item("shifted-secret", tags=change([secret, "p"], ["q", secret, "p"]))
          crate("rules", rules=change(
              [rule(443, old="1"), rule(80), rule(8080)],
              [{"port": 22, "source": "0.0.0.0/0"}, rule(8443, new="1"), rule(80), rule(8080)],
          ))
          crate("variables", env=[{"name": "DB_PASSWORD", "value": change("CANARY-unmarked-old", "CANARY-unmarked-new")}])
          owner = item("owner", shelf=change("north", "south"))
          if EDITED:
              crate("with-defaults", __defaults=["size"], size=1, __meta="x", nested=[{"__defaults": ["b"], "a": 1, "b": 2}], owner=owner)
              item("assets", box=pulumi.AssetArchive({"text": pulumi.StringAsset("CANARY-secret-text"), "file": pulumi.FileAsset("shelf.py")}))
          else:
              child = item("deleted-with-owner", {"deleted_with": owner, "retain_on_delete": True})
              item("deleted-with-child", {"deleted_with": child, "retain_on_delete": True})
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
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: lists
        tool: pulumi
        protect:
        - '*::deleted-with-*'
      - path: lab
        name: by-rule
        tool: pulumi
        autoDeploy:
        - op: update
          paths:
          - text
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=by-rule --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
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
                  "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                  "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
                  "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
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
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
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
              "same": 2,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":2,"update":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-by-rule",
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
              "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "protect": false,
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:by-rule::lab::shelf:index:Item::updated": {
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
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "protect": false,
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=by-rule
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
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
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
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":0,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":2,"update":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=lists --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Crate::with-defaults",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::with-defaults",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "size"
                          ],
                          "__meta": "x",
                          "nested": [
                              {
                                  "__defaults": [
                                      "b"
                                  ],
                                  "a": 1,
                                  "b": 2
                              }
                          ],
                          "owner": {
                              "4dabf18193072939515e22adb298388d": "5cf8f73096256a8f31e491e813e4eb8e",
                              "packageVersion": "",
                              "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner"
                          },
                          "size": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "dependencies": [
                          "urn:pulumi:lists::lab::shelf:index:Item::owner"
                      ],
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "__meta": [],
                          "nested": [],
                          "owner": [
                              "urn:pulumi:lists::lab::shelf:index:Item::owner"
                          ],
                          "size": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::assets",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::assets",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                              "assets": {
                                  "file": {
                                      "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                      "path": "shelf.py"
                                  },
                                  "text": {
                                      "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                      "text": "CANARY-secret-text"
                                  }
                              }
                          }
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "box": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "custom": true,
                      "id": "owner-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "shelf": []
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
                  "op": "delete",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child",
                      "custom": true,
                      "id": "deleted-with-child-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner",
                      "custom": true,
                      "id": "deleted-with-owner-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "custom": true,
                      "delete": true,
                      "id": "owner-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "custom": true,
                      "delete": true,
                      "id": "owner-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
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
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "shelf": []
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
                  "urn": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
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
                  "urn": "urn:pulumi:lists::lab::shelf:index:Crate::rules",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::rules",
                      "custom": true,
                      "id": "rules-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "rules": [
                              {
                                  "old": "1",
                                  "port": 443,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 80,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 8080,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              }
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "rules": [
                              {
                                  "old": "1",
                                  "port": 443,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 80,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 8080,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              }
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "rules": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::rules",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "rules": [
                              {
                                  "port": 22,
                                  "source": "0.0.0.0/0"
                              },
                              {
                                  "new": "1",
                                  "port": 8443,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 80,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 8080,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              }
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "rules": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "rules"
                  ],
                  "detailedDiff": {
                      "rules[0].old": {
                          "kind": "delete",
                          "inputDiff": false
                      },
                      "rules[0].port": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "rules[0].protocol": {
                          "kind": "delete",
                          "inputDiff": false
                      },
                      "rules[0].source": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "rules[1].new": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "rules[1].port": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "rules[2].port": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "rules[3]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Crate::variables",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::variables",
                      "custom": true,
                      "id": "variables-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "env": [
                              {
                                  "name": "DB_PASSWORD",
                                  "value": "CANARY-unmarked-old"
                              }
                          ]
                      },
                      "outputs": {
                          "env": [
                              {
                                  "name": "DB_PASSWORD",
                                  "value": "CANARY-unmarked-old"
                              }
                          ],
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "env": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::variables",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "env": [
                              {
                                  "name": "DB_PASSWORD",
                                  "value": "CANARY-unmarked-new"
                              }
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "env": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "env"
                  ],
                  "detailedDiff": {
                      "env[0].value": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::inserted",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::inserted",
                      "custom": true,
                      "id": "inserted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::inserted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "x",
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "tags"
                  ],
                  "detailedDiff": {
                      "tags[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[2]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[3]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::not-shifted",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::not-shifted",
                      "custom": true,
                      "id": "not-shifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "a",
                              "b"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::not-shifted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "c",
                              "d"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "tags"
                  ],
                  "detailedDiff": {
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[2]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::removed",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::removed",
                      "custom": true,
                      "id": "removed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "x",
                              "a",
                              "b"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "x",
                              "a",
                              "b"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::removed",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "tags"
                  ],
                  "detailedDiff": {
                      "tags[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[2]": {
                          "kind": "delete",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::reordered",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::reordered",
                      "custom": true,
                      "id": "reordered-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::reordered",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "c",
                              "a",
                              "b"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "tags"
                  ],
                  "detailedDiff": {
                      "tags[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[2]": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::shifted-secret",
                  "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::shifted-secret",
                      "custom": true,
                      "id": "shifted-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "[secret]",
                              "p"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "CANARY-secret-in-list",
                              "p"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::shifted-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "q",
                              "[secret]",
                              "p"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "tags"
                  ],
                  "detailedDiff": {
                      "tags[0]": {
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
                      }
                  }
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 2,
              "delete": 2,
              "replace": 1,
              "same": 1,
              "update": 7
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lists::lab::shelf:index:Crate::with-defaults","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::with-defaults","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"__defaults":["size"],"__meta":"x","nested":[{"__defaults":["b"],"a":1,"b":2}],"owner":{"4dabf18193072939515e22adb298388d":"5cf8f73096256a8f31e491e813e4eb8e","packageVersion":"","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner"},"size":1},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lists::lab::shelf:index:Crate::with-defaults","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::with-defaults","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"__defaults":["size"],"__meta":"x","nested":[{"__defaults":["b"],"a":1,"b":2}],"owner":{"4dabf18193072939515e22adb298388d":"5cf8f73096256a8f31e491e813e4eb8e","packageVersion":"","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner"},"size":1},"outputs":{"__defaults":["size"],"__meta":"x","length":0,"nested":[{"__defaults":["b"],"a":1,"b":2}],"owner":{"4dabf18193072939515e22adb298388d":"5cf8f73096256a8f31e491e813e4eb8e","packageVersion":"","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner"},"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","size":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lists::lab::shelf:index:Item::assets","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::assets","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"file":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"shelf.py"},"text":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","text":"<contents elided>"}}}},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lists::lab::shelf:index:Item::assets","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::assets","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"file":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"shelf.py"},"text":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","text":"<contents elided>"}}}},"outputs":{"box":{"file":"\"\"\"Declares resources one after the other, without dependencies between them.\"\"\"\n\nimport hashlib\nimport os\nfrom pathlib import Path\n\nimport pulumi\n\nEDITED = True\nSTACK = pulumi.get_stack()\n\n_declared = []\n\n\ndef change(old: object, new: object) -> object:\n    \"\"\"Return ``old`` until the scenario has edited this file.\"\"\"\n    return new if EDITED else old\n\n\nasync def _wait_for(resources: list) -> None:\n    for resource in resources:\n        await resource.urn.future()\n\n\ndef declare(base: type, kind: str, name: str, options: dict | None, properties: dict) -> pulumi.Resource:\n    \"\"\"Declare a resource. An input that turns out to be None makes it wait, and is not sent.\"\"\"\n    properties = {**properties, \"after\": _wait_for(_declared[-1:])}\n    _declared.append(base(kind, name, properties, pulumi.ResourceOptions(**options or {})))\n    return _declared[-1]\n\n\ndef item(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:\n    \"\"\"Declare an item.\"\"\"\n    return declare(pulumi.CustomResource, \"shelf:index:Item\", name, options, {\"revision\": None, **properties})\n\n\ndef crate(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:\n    \"\"\"Declare a crate, which takes any property.\"\"\"\n    return declare(pulumi.CustomResource, \"shelf:index:Crate\", name, options, properties)\n\n\ndef random_word() -> str:\n    \"\"\"Return seven hex digits that differ from call to call, also between two runs.\"\"\"\n    calls = Path(os.environ[\"SHELF_DIR\"]).with_name(f\"calls-{STACK}\")\n    with calls.open(\"a\") as stream:\n        stream.write(\".\")\n    return hashlib.sha256(calls.read_bytes()).hexdigest()[:7]\n","text":"CANARY-secret-text"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"id":"owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"delete":true,"id":"owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"delete":true,"id":"owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"delete":true,"id":"owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"delete":true,"id":"owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::owner","custom":true,"delete":true,"id":"owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child","custom":true,"id":"deleted-with-child-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child","custom":true,"id":"deleted-with-child-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner","custom":true,"id":"deleted-with-owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner","custom":true,"id":"deleted-with-owner-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lists::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:lists::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-2>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:lists::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lists::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:lists::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-2>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:lists::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-2>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Crate::rules","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::rules","custom":true,"id":"rules-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"rules":[{"old":"1","port":443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"outputs":{"length":0,"revision":1,"rules":[{"old":"1","port":443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::rules","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"rules":[{"port":22,"source":"0.0.0.0/0"},{"new":"1","port":8443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["rules"],"detailedDiff":{"rules[0].old":{"diffKind":"delete","inputDiff":false},"rules[0].port":{"diffKind":"update","inputDiff":false},"rules[0].protocol":{"diffKind":"delete","inputDiff":false},"rules[0].source":{"diffKind":"update","inputDiff":false},"rules[1].new":{"diffKind":"add","inputDiff":false},"rules[1].port":{"diffKind":"update","inputDiff":false},"rules[2].port":{"diffKind":"update","inputDiff":false},"rules[3]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Crate::rules","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::rules","custom":true,"id":"rules-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"rules":[{"old":"1","port":443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"outputs":{"length":0,"revision":1,"rules":[{"old":"1","port":443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::rules","custom":true,"id":"rules-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"rules":[{"port":22,"source":"0.0.0.0/0"},{"new":"1","port":8443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","rules":[{"port":22,"source":"0.0.0.0/0"},{"new":"1","port":8443,"protocol":"tcp","source":"10.0.0.0/16"},{"port":80,"protocol":"tcp","source":"10.0.0.0/16"},{"port":8080,"protocol":"tcp","source":"10.0.0.0/16"}]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["rules"],"detailedDiff":{"rules[0].old":{"diffKind":"delete","inputDiff":false},"rules[0].port":{"diffKind":"update","inputDiff":false},"rules[0].protocol":{"diffKind":"delete","inputDiff":false},"rules[0].source":{"diffKind":"update","inputDiff":false},"rules[1].new":{"diffKind":"add","inputDiff":false},"rules[1].port":{"diffKind":"update","inputDiff":false},"rules[2].port":{"diffKind":"update","inputDiff":false},"rules[3]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Crate::variables","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::variables","custom":true,"id":"variables-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"}]},"outputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"}],"length":0,"revision":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::variables","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-new"}]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["env"],"detailedDiff":{"env[0].value":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Crate::variables","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::variables","custom":true,"id":"variables-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"}]},"outputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-old"}],"length":0,"revision":1},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:lists::lab::shelf:index:Crate::variables","custom":true,"id":"variables-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-new"}]},"outputs":{"env":[{"name":"DB_PASSWORD","value":"CANARY-unmarked-new"}],"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["env"],"detailedDiff":{"env[0].value":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::inserted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::inserted","custom":true,"id":"inserted-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b","c"]},"outputs":{"length":0,"revision":1,"tags":["a","b","c"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::inserted","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["x","a","b","c"]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"update","inputDiff":false},"tags[3]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::inserted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::inserted","custom":true,"id":"inserted-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b","c"]},"outputs":{"length":0,"revision":1,"tags":["a","b","c"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::inserted","custom":true,"id":"inserted-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["x","a","b","c"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["x","a","b","c"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"update","inputDiff":false},"tags[3]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::not-shifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::not-shifted","custom":true,"id":"not-shifted-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b"]},"outputs":{"length":0,"revision":1,"tags":["a","b"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::not-shifted","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","c","d"]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::not-shifted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::not-shifted","custom":true,"id":"not-shifted-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b"]},"outputs":{"length":0,"revision":1,"tags":["a","b"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::not-shifted","custom":true,"id":"not-shifted-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","c","d"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["a","c","d"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::removed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::removed","custom":true,"id":"removed-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["x","a","b"]},"outputs":{"length":0,"revision":1,"tags":["x","a","b"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::removed","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b"]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::removed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::removed","custom":true,"id":"removed-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["x","a","b"]},"outputs":{"length":0,"revision":1,"tags":["x","a","b"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::removed","custom":true,"id":"removed-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["a","b"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::reordered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::reordered","custom":true,"id":"reordered-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b","c"]},"outputs":{"length":0,"revision":1,"tags":["a","b","c"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::reordered","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["c","a","b"]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::reordered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::reordered","custom":true,"id":"reordered-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["a","b","c"]},"outputs":{"length":0,"revision":1,"tags":["a","b","c"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::reordered","custom":true,"id":"reordered-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["c","a","b"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["c","a","b"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::shifted-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::shifted-secret","custom":true,"id":"shifted-secret-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":[{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"p"]},"outputs":{"length":0,"revision":1,"tags":["CANARY-secret-in-list","p"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::shifted-secret","custom":true,"id":"","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["q",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"p"]},"outputs":{},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:lists::lab::shelf:index:Item::shifted-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::shifted-secret","custom":true,"id":"shifted-secret-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":[{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"p"]},"outputs":{"length":0,"revision":1,"tags":["CANARY-secret-in-list","p"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:lists::lab::shelf:index:Item::shifted-secret","custom":true,"id":"shifted-secret-1","parent":"urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists","inputs":{"tags":["q",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"p"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["q","CANARY-secret-in-list","p"]},"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"diffs":["tags"],"detailedDiff":{"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false},"tags[2]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2,"delete":2,"replace":1,"same":1,"update":7},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:lists::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-lists",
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
              "urn:pulumi:lists::lab::shelf:index:Crate::rules": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "rules",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "rules": [
                                  {
                                      "port": 22,
                                      "source": "0.0.0.0/0"
                                  },
                                  {
                                      "new": "1",
                                      "port": 8443,
                                      "protocol": "tcp",
                                      "source": "10.0.0.0/16"
                                  },
                                  {
                                      "port": 80,
                                      "protocol": "tcp",
                                      "source": "10.0.0.0/16"
                                  },
                                  {
                                      "port": 8080,
                                      "protocol": "tcp",
                                      "source": "10.0.0.0/16"
                                  }
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "rules": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "rules": [
                          {
                              "port": 22,
                              "source": "0.0.0.0/0"
                          },
                          {
                              "new": "1",
                              "port": 8443,
                              "protocol": "tcp",
                              "source": "10.0.0.0/16"
                          },
                          {
                              "port": 80,
                              "protocol": "tcp",
                              "source": "10.0.0.0/16"
                          },
                          {
                              "port": 8080,
                              "protocol": "tcp",
                              "source": "10.0.0.0/16"
                          }
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Crate::variables": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "variables",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "env": [
                                  {
                                      "name": "DB_PASSWORD",
                                      "value": "CANARY-unmarked-new"
                                  }
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "env": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "env": [
                          {
                              "name": "DB_PASSWORD",
                              "value": "CANARY-unmarked-new"
                          }
                      ],
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Crate::with-defaults": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "with-defaults",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "nested": [
                                  {
                                      "__defaults": [
                                          "b"
                                      ],
                                      "a": 1,
                                      "b": 2
                                  }
                              ],
                              "owner": {
                                  "4dabf18193072939515e22adb298388d": "5cf8f73096256a8f31e491e813e4eb8e",
                                  "packageVersion": "",
                                  "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner"
                              },
                              "size": 1
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:lists::lab::shelf:index:Item::owner"
                      ],
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "__meta": [],
                          "nested": [],
                          "owner": [
                              "urn:pulumi:lists::lab::shelf:index:Item::owner"
                          ],
                          "size": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "size"
                      ],
                      "__meta": "x",
                      "length": 0,
                      "nested": [
                          {
                              "__defaults": [
                                  "b"
                              ],
                              "a": 1,
                              "b": 2
                          }
                      ],
                      "owner": {
                          "4dabf18193072939515e22adb298388d": "5cf8f73096256a8f31e491e813e4eb8e",
                          "packageVersion": "",
                          "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner"
                      },
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "size": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Item::assets": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "assets",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                                  "assets": {
                                      "file": {
                                          "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                          "path": "shelf.py"
                                      },
                                      "text": {
                                          "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                          "text": "CANARY-secret-text"
                                      }
                                  }
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "box": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": {
                          "file": "\"\"\"Declares resources one after the other, without dependencies between them.\"\"\"\n\nimport hashlib\nimport os\nfrom pathlib import Path\n\nimport pulumi\n\nEDITED = True\nSTACK = pulumi.get_stack()\n\n_declared = []\n\n\ndef change(old: object, new: object) -> object:\n    \"\"\"Return ``old`` until the scenario has edited this file.\"\"\"\n    return new if EDITED else old\n\n\nasync def _wait_for(resources: list) -> None:\n    for resource in resources:\n        await resource.urn.future()\n\n\ndef declare(base: type, kind: str, name: str, options: dict | None, properties: dict) -> pulumi.Resource:\n    \"\"\"Declare a resource. An input that turns out to be None makes it wait, and is not sent.\"\"\"\n    properties = {**properties, \"after\": _wait_for(_declared[-1:])}\n    _declared.append(base(kind, name, properties, pulumi.ResourceOptions(**options or {})))\n    return _declared[-1]\n\n\ndef item(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:\n    \"\"\"Declare an item.\"\"\"\n    return declare(pulumi.CustomResource, \"shelf:index:Item\", name, options, {\"revision\": None, **properties})\n\n\ndef crate(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:\n    \"\"\"Declare a crate, which takes any property.\"\"\"\n    return declare(pulumi.CustomResource, \"shelf:index:Crate\", name, options, properties)\n\n\ndef random_word() -> str:\n    \"\"\"Return seven hex digits that differ from call to call, also between two runs.\"\"\"\n    calls = Path(os.environ[\"SHELF_DIR\"]).with_name(f\"calls-{STACK}\")\n    with calls.open(\"a\") as stream:\n        stream.write(\".\")\n    return hashlib.sha256(calls.read_bytes()).hexdigest()[:7]\n",
                          "text": "CANARY-secret-text"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:lists::lab::shelf:index:Item::inserted": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "inserted",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "tags": [
                                  "x",
                                  "a",
                                  "b",
                                  "c"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "x",
                          "a",
                          "b",
                          "c"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Item::not-shifted": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "not-shifted",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "tags": [
                                  "a",
                                  "c",
                                  "d"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "a",
                          "c",
                          "d"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Item::owner": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "owner",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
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
              "urn:pulumi:lists::lab::shelf:index:Item::removed": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "removed",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "tags": [
                                  "a",
                                  "b"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "a",
                          "b"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Item::reordered": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "reordered",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "tags": [
                                  "c",
                                  "a",
                                  "b"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "c",
                          "a",
                          "b"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:lists::lab::shelf:index:Item::shifted-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "shifted-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "tags": [
                                  "q",
                                  {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  },
                                  "p"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "protect": false,
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "q",
                          "CANARY-secret-in-list",
                          "p"
                      ]
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=lists
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=lists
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
                      "urn": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::inserted",
                      "custom": true,
                      "id": "inserted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::removed",
                      "custom": true,
                      "id": "removed-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "x",
                              "a",
                              "b"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "x",
                              "a",
                              "b"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::reordered",
                      "custom": true,
                      "id": "reordered-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "a",
                              "b",
                              "c"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::not-shifted",
                      "custom": true,
                      "id": "not-shifted-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "a",
                              "b"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "a",
                              "b"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::shifted-secret",
                      "custom": true,
                      "id": "shifted-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              },
                              "p"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "CANARY-secret-in-list",
                              "p"
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::rules",
                      "custom": true,
                      "id": "rules-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "rules": [
                              {
                                  "old": "1",
                                  "port": 443,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 80,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 8080,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              }
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "rules": [
                              {
                                  "old": "1",
                                  "port": 443,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 80,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              },
                              {
                                  "port": 8080,
                                  "protocol": "tcp",
                                  "source": "10.0.0.0/16"
                              }
                          ]
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "rules": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Crate::variables",
                      "custom": true,
                      "id": "variables-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "env": [
                              {
                                  "name": "DB_PASSWORD",
                                  "value": "CANARY-unmarked-old"
                              }
                          ]
                      },
                      "outputs": {
                          "env": [
                              {
                                  "name": "DB_PASSWORD",
                                  "value": "CANARY-unmarked-old"
                              }
                          ],
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "env": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "custom": true,
                      "id": "owner-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner",
                      "custom": true,
                      "id": "deleted-with-owner-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:lists::lab::shelf:index:Item::owner",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-child",
                      "custom": true,
                      "id": "deleted-with-child-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:lists::lab::pulumi:pulumi:Stack::lab-lists",
                      "provider": "urn:pulumi:lists::lab::pulumi:providers:shelf::default::<id-2>",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:lists::lab::shelf:index:Item::deleted-with-owner",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=lists --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-secret-in-list\"",
          "secret": true
        }
      }
- preview: overwrites
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=by-rule --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &refresh |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":0,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":3,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1,"update":2},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- drift: drift
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=by-rule --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=by-rule
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *refresh
  - run: pulumi preview --json --non-interactive --color=never --stack=by-rule --refresh --save-plan=<plan-drift> --event-log=<plan-drift-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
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
                  "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                  "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
                  "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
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
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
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
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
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
                  "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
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
                  "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                  "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "by hand"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "text": "by hand"
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "text"
                  ],
                  "detailedDiff": {
                      "text": {
                          "kind": "delete",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
                  "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "by hand"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "by hand"
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:by-rule::lab::shelf:index:Item::updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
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
              "same": 1,
              "update": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":0,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"add","inputDiff":false}},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":0,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":0,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":3,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":3,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"by hand"},"outputs":{"length":3,"revision":1,"text":"by hand"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:by-rule::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1,"update":2},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-by-rule",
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
              "urn:pulumi:by-rule::lab::shelf:index:Item::unchanged": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged",
                      "custom": true,
                      "inputDiff": {
                          "deletes": [
                              "text"
                          ]
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "protect": false,
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:by-rule::lab::shelf:index:Item::updated": {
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
                      "parent": "urn:pulumi:by-rule::lab::pulumi:pulumi:Stack::lab-by-rule",
                      "protect": false,
                      "provider": "urn:pulumi:by-rule::lab::pulumi:providers:shelf::default::<id-1>",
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

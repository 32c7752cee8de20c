format: 2
scenario: random-names
description: Names with a random part, which an approval leaves out, and names that only look so. A deploy with another hash tells whether the program itself is random.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:f22933f500aa7dc0f414b2b0ea2f09738e54fd17aaa5cce1b4baa35aaef4c088
scenario_digest: sha256:3fe956e7152150cce4326b718679dac4
steps:
- preview: suffix
  files:
    lab/Pulumi.pattern.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {'pulumi:autonaming': {pattern: '${alphanum(9)}-fixed-${name}'}}
    lab/Pulumi.random-value.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.steady.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.suffix.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      from shelf import EDITED, STACK, change, crate, item, random_word

      if STACK == "suffix":
          name = f"suffixed-{random_word()}"
          if EDITED:
              crate("suffixed", name=name)
              crate("vouched-for", title="vouched-for-1a2b3c4", __defaults=["title"])
              crate("commit-id", name="commit-id-5d6e7f8", imageName="commit-id-5d6e7f8")
              crate("queue", name=f"queue-{random_word()}.fifo")
              crate("Shortened_By-Provider", bucket=f"SHORTENEDby{random_word()}")
              crate("kubernetes", metadata={"name": f"kubernetes-{random_word()}"})
              # These count although they are random: no provider would make them.
              crate("no-name-key", text=f"no-name-key-{random_word()}")
              crate("other-start", name=f"unrelated-{random_word()}", id_=random_word())
              crate("own-word-9a8b7c6", name="own-word-9a8b7c6", __defaults=["name"])
          crate("replaced", shelf=change("north", "south"), name=f"replaced-{random_word()}")
          crate("updated", name=f"updated-{random_word()}", text=change("old", "shown"))
          item("value-is-not-shown", text=change("old", f"arn:{name}"))
      if STACK == "pattern":
          crate("Web-App", name=f"x{random_word()}y-fixed-WEB-app")
          crate("not-vouched-for", name="not-vouched-for-1a2b3c4", __defaults=["name"])
          crate("other-name", name=f"unrelated-{random_word()}")
          crate("-", name=f"x{random_word()}")
      if STACK == "random-value":
          item("steady", text="same")
          item("unsteady", text=random_word())
      if STACK == "steady":
          item("steady", text="same")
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
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=suffix --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "bucket": "SHORTENEDby895361f"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "bucket": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::commit-id",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::commit-id",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "imageName": "commit-id-5d6e7f8",
                          "name": "commit-id-5d6e7f8"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "imageName": [],
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "metadata": {
                              "name": "kubernetes-095a3e3"
                          }
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "metadata": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "text": "no-name-key-d09f0ad"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::other-start",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::other-start",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "id_": "537f3fb",
                          "name": "unrelated-a350e9f"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "id_": [],
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "name"
                          ],
                          "name": "own-word-9a8b7c6"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::queue",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::queue",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "queue-f85d30e.fifo"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::suffixed",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::suffixed",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "suffixed-dfa3476"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "title": "vouched-for-1a2b3c4"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "title": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                      "custom": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "replaced-5ec1f7e",
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "name": "replaced-5ec1f7e",
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "replaced-fba0376",
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "name",
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "name": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "replaced-5ec1f7e",
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "name": "replaced-5ec1f7e",
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "replaced-5ec1f7e",
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "name": "replaced-5ec1f7e",
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "replaced-fba0376",
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "name": "replaced-fba0376",
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "name",
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "name": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                  "oldState": {
                      "urn": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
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
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::updated",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "updated-ab5df62",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "updated-ab5df62",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::updated",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "updated-fb3a85c",
                          "text": "shown"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown",
                  "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown",
                      "custom": true,
                      "id": "value-is-not-shown-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "arn:suffixed-dfa3476"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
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
              "create": 9,
              "replace": 1,
              "same": 1,
              "update": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"bucket":"SHORTENEDby895361f"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"bucket":"SHORTENEDby895361f"},"outputs":{"bucket":"SHORTENEDby895361f","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"imageName":"commit-id-5d6e7f8","name":"commit-id-5d6e7f8"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"imageName":"commit-id-5d6e7f8","name":"commit-id-5d6e7f8"},"outputs":{"imageName":"commit-id-5d6e7f8","length":0,"name":"commit-id-5d6e7f8","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"metadata":{"name":"kubernetes-095a3e3"}},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"metadata":{"name":"kubernetes-095a3e3"}},"outputs":{"length":0,"metadata":{"name":"kubernetes-095a3e3"},"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"no-name-key-d09f0ad"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"no-name-key-d09f0ad"},"outputs":{"length":19,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"no-name-key-d09f0ad"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"id_":"537f3fb","name":"unrelated-a350e9f"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"id_":"537f3fb","name":"unrelated-a350e9f"},"outputs":{"id_":"537f3fb","length":0,"name":"unrelated-a350e9f","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["name"],"name":"own-word-9a8b7c6"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["name"],"name":"own-word-9a8b7c6"},"outputs":{"__defaults":["name"],"length":0,"name":"own-word-9a8b7c6","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"queue-f85d30e.fifo"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"queue-f85d30e.fifo"},"outputs":{"length":0,"name":"queue-f85d30e.fifo","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"suffixed-dfa3476"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"suffixed-dfa3476"},"outputs":{"length":0,"name":"suffixed-dfa3476","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["title"],"title":"vouched-for-1a2b3c4"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["title"],"title":"vouched-for-1a2b3c4"},"outputs":{"__defaults":["title"],"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","title":"vouched-for-1a2b3c4"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-fba0376","shelf":"south"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-fba0376","shelf":"south"},"outputs":{"length":0,"name":"replaced-fba0376","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-fba0376","shelf":"south"},"outputs":{"length":0,"name":"replaced-fba0376","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-fba0376","shelf":"south"},"outputs":{"length":0,"name":"replaced-fba0376","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-ab5df62","text":"old"},"outputs":{"length":3,"name":"updated-ab5df62","revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-fb3a85c","text":"shown"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-ab5df62","text":"old"},"outputs":{"length":3,"name":"updated-ab5df62","revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-fb3a85c","text":"shown"},"outputs":{"length":5,"name":"updated-fb3a85c","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"shown"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"value-is-not-shown-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"arn:suffixed-dfa3476"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"value-is-not-shown-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"value-is-not-shown-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"arn:suffixed-dfa3476"},"outputs":{"length":20,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"arn:suffixed-dfa3476"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":9,"replace":1,"same":1,"update":2},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:suffix::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-suffix",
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
              "urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "Shortened_By-Provider",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "bucket": "SHORTENEDby895361f"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "bucket": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "bucket": "SHORTENEDby895361f",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::commit-id": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "commit-id",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "imageName": "commit-id-5d6e7f8",
                              "name": "commit-id-5d6e7f8"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "imageName": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "imageName": "commit-id-5d6e7f8",
                      "length": 0,
                      "name": "commit-id-5d6e7f8",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "kubernetes",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "metadata": {
                                  "name": "kubernetes-095a3e3"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "metadata": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "metadata": {
                          "name": "kubernetes-095a3e3"
                      },
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "no-name-key",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "no-name-key-d09f0ad"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 19,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "no-name-key-d09f0ad"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::other-start": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "other-start",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "id_": "537f3fb",
                              "name": "unrelated-a350e9f"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "id_": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "id_": "537f3fb",
                      "length": 0,
                      "name": "unrelated-a350e9f",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "own-word-9a8b7c6",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "__defaults": [
                                  "name"
                              ],
                              "name": "own-word-9a8b7c6"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "name"
                      ],
                      "length": 0,
                      "name": "own-word-9a8b7c6",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::queue": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "queue",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "queue-f85d30e.fifo"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "queue-f85d30e.fifo",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::replaced": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "replaced",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "name": "replaced-fba0376",
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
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
                      "name": "replaced-fba0376",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::suffixed": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "suffixed",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "suffixed-dfa3476"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "suffixed-dfa3476",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::updated": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "updated",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "name": "updated-fb3a85c",
                              "text": "shown"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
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
                      "length": 5,
                      "name": "updated-fb3a85c",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "shown"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "vouched-for",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "__defaults": [
                                  "title"
                              ],
                              "title": "vouched-for-1a2b3c4"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "title": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "title"
                      ],
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "title": "vouched-for-1a2b3c4"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "value-is-not-shown",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "arn:suffixed-dfa3476"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 20,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "arn:suffixed-dfa3476"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=suffix
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=suffix
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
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
                      "urn": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::replaced",
                      "custom": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "replaced-5ec1f7e",
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "name": "replaced-5ec1f7e",
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Crate::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "updated-ab5df62",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "updated-ab5df62",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown",
                      "custom": true,
                      "id": "value-is-not-shown-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=suffix --save-plan=<plan-names>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"bucket":"SHORTENEDby03a77fc"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"bucket":"SHORTENEDby03a77fc"},"outputs":{"bucket":"SHORTENEDby03a77fc","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"imageName":"commit-id-5d6e7f8","name":"commit-id-5d6e7f8"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::commit-id","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"imageName":"commit-id-5d6e7f8","name":"commit-id-5d6e7f8"},"outputs":{"imageName":"commit-id-5d6e7f8","length":0,"name":"commit-id-5d6e7f8","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"metadata":{"name":"kubernetes-3784a47"}},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"metadata":{"name":"kubernetes-3784a47"}},"outputs":{"length":0,"metadata":{"name":"kubernetes-3784a47"},"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"no-name-key-576082d"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"no-name-key-576082d"},"outputs":{"length":19,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"no-name-key-576082d"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"id_":"82601ad","name":"unrelated-3c2ba57"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::other-start","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"id_":"82601ad","name":"unrelated-3c2ba57"},"outputs":{"id_":"82601ad","length":0,"name":"unrelated-3c2ba57","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["name"],"name":"own-word-9a8b7c6"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["name"],"name":"own-word-9a8b7c6"},"outputs":{"__defaults":["name"],"length":0,"name":"own-word-9a8b7c6","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"queue-656362f.fifo"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::queue","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"queue-656362f.fifo"},"outputs":{"length":0,"name":"queue-656362f.fifo","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"suffixed-1daed90"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::suffixed","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"suffixed-1daed90"},"outputs":{"length":0,"name":"suffixed-1daed90","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["title"],"title":"vouched-for-1a2b3c4"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"__defaults":["title"],"title":"vouched-for-1a2b3c4"},"outputs":{"__defaults":["title"],"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","title":"vouched-for-1a2b3c4"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ed321b","shelf":"south"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ed321b","shelf":"south"},"outputs":{"length":0,"name":"replaced-5ed321b","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ed321b","shelf":"south"},"outputs":{"length":0,"name":"replaced-5ed321b","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ed321b","shelf":"south"},"outputs":{"length":0,"name":"replaced-5ed321b","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["name","shelf"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"replaced-5ec1f7e","shelf":"north"},"outputs":{"length":0,"name":"replaced-5ec1f7e","revision":1,"shelf":"north"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-ab5df62","text":"old"},"outputs":{"length":3,"name":"updated-ab5df62","revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-ee3707b","text":"shown"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-ab5df62","text":"old"},"outputs":{"length":3,"name":"updated-ab5df62","revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:suffix::lab::shelf:index:Crate::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"name":"updated-ee3707b","text":"shown"},"outputs":{"length":5,"name":"updated-ee3707b","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"shown"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["name","text"],"detailedDiff":{"name":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"value-is-not-shown-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"arn:suffixed-1daed90"},"outputs":{},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"value-is-not-shown-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown","custom":true,"id":"value-is-not-shown-1","parent":"urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix","inputs":{"text":"arn:suffixed-1daed90"},"outputs":{"length":20,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"arn:suffixed-1daed90"},"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":9,"replace":1,"same":1,"update":2},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:suffix::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-suffix",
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
              "urn:pulumi:suffix::lab::shelf:index:Crate::Shortened_By-Provider": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "Shortened_By-Provider",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "bucket": "SHORTENEDby03a77fc"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "bucket": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "bucket": "SHORTENEDby03a77fc",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::commit-id": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "commit-id",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "imageName": "commit-id-5d6e7f8",
                              "name": "commit-id-5d6e7f8"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "imageName": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "imageName": "commit-id-5d6e7f8",
                      "length": 0,
                      "name": "commit-id-5d6e7f8",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::kubernetes": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "kubernetes",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "metadata": {
                                  "name": "kubernetes-3784a47"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "metadata": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "metadata": {
                          "name": "kubernetes-3784a47"
                      },
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::no-name-key": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "no-name-key",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "no-name-key-576082d"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 19,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "no-name-key-576082d"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::other-start": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "other-start",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "id_": "82601ad",
                              "name": "unrelated-3c2ba57"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "id_": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "id_": "82601ad",
                      "length": 0,
                      "name": "unrelated-3c2ba57",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::own-word-9a8b7c6": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "own-word-9a8b7c6",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "__defaults": [
                                  "name"
                              ],
                              "name": "own-word-9a8b7c6"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "name"
                      ],
                      "length": 0,
                      "name": "own-word-9a8b7c6",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::queue": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "queue",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "queue-656362f.fifo"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "queue-656362f.fifo",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::replaced": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "replaced",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "name": "replaced-5ed321b",
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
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
                      "name": "replaced-5ed321b",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::suffixed": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "suffixed",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "suffixed-1daed90"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "suffixed-1daed90",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::updated": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "updated",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "name": "updated-ee3707b",
                              "text": "shown"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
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
                      "length": 5,
                      "name": "updated-ee3707b",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "shown"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Crate::vouched-for": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "vouched-for",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "__defaults": [
                                  "title"
                              ],
                              "title": "vouched-for-1a2b3c4"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "title": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "title"
                      ],
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "title": "vouched-for-1a2b3c4"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:suffix::lab::shelf:index:Item::value-is-not-shown": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "value-is-not-shown",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "arn:suffixed-1daed90"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:suffix::lab::pulumi:pulumi:Stack::lab-suffix",
                      "protect": false,
                      "provider": "urn:pulumi:suffix::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 20,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "arn:suffixed-1daed90"
                  },
                  "seed": "<seed>"
              }
          }
      }
- preview: pattern
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=pattern --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "pulumi:autonaming": "{\"pattern\":\"${alphanum(9)}-fixed-${name}\"}"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                  "newState": {
                      "urn": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::-",
                  "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::-",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "xab5df62"
                      },
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::Web-App",
                  "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::Web-App",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "xcdb4ee2y-fixed-WEB-app"
                      },
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for",
                  "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "name"
                          ],
                          "name": "not-vouched-for-1a2b3c4"
                      },
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "__defaults": [],
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::other-name",
                  "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:pattern::lab::shelf:index:Crate::other-name",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "unrelated-5ec1f7e"
                      },
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 5
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"pulumi:autonaming":"{\"pattern\":\"${alphanum(9)}-fixed-${name}\"}"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"xab5df62"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"xab5df62"},"outputs":{"length":0,"name":"xab5df62","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"xcdb4ee2y-fixed-WEB-app"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"xcdb4ee2y-fixed-WEB-app"},"outputs":{"length":0,"name":"xcdb4ee2y-fixed-WEB-app","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"__defaults":["name"],"name":"not-vouched-for-1a2b3c4"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"__defaults":["name"],"name":"not-vouched-for-1a2b3c4"},"outputs":{"__defaults":["name"],"length":0,"name":"not-vouched-for-1a2b3c4","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"unrelated-5ec1f7e"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"unrelated-5ec1f7e"},"outputs":{"length":0,"name":"unrelated-5ec1f7e","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":5},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "pulumi:autonaming": {
                  "pattern": "${alphanum(9)}-fixed-${name}"
              }
          },
          "resourcePlans": {
              "urn:pulumi:pattern::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-pattern",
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
              "urn:pulumi:pattern::lab::shelf:index:Crate::-": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "-",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "xab5df62"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "xab5df62",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:pattern::lab::shelf:index:Crate::Web-App": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "Web-App",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "xcdb4ee2y-fixed-WEB-app"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "xcdb4ee2y-fixed-WEB-app",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "not-vouched-for",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "__defaults": [
                                  "name"
                              ],
                              "name": "not-vouched-for-1a2b3c4"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "__defaults": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "name"
                      ],
                      "length": 0,
                      "name": "not-vouched-for-1a2b3c4",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:pattern::lab::shelf:index:Crate::other-name": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "other-name",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "unrelated-5ec1f7e"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "unrelated-5ec1f7e",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=pattern
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "pulumi:autonaming": {
          "value": "{\"pattern\":\"${alphanum(9)}-fixed-${name}\"}",
          "objectValue": {
            "pattern": "${alphanum(9)}-fixed-${name}"
          },
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=pattern
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack |
      {
          "version": 3,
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
              "metadata": {}
          }
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=pattern --save-plan=<plan-names>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"pulumi:autonaming":"{\"pattern\":\"${alphanum(9)}-fixed-${name}\"}"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"x895361f"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::-","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"x895361f"},"outputs":{"length":0,"name":"x895361f","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"xdfa3476y-fixed-WEB-app"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::Web-App","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"xdfa3476y-fixed-WEB-app"},"outputs":{"length":0,"name":"xdfa3476y-fixed-WEB-app","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"__defaults":["name"],"name":"not-vouched-for-1a2b3c4"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"__defaults":["name"],"name":"not-vouched-for-1a2b3c4"},"outputs":{"__defaults":["name"],"length":0,"name":"not-vouched-for-1a2b3c4","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"unrelated-f85d30e"},"outputs":{},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:pattern::lab::shelf:index:Crate::other-name","custom":true,"id":"","parent":"urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern","inputs":{"name":"unrelated-f85d30e"},"outputs":{"length":0,"name":"unrelated-f85d30e","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":5},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "pulumi:autonaming": {
                  "pattern": "${alphanum(9)}-fixed-${name}"
              }
          },
          "resourcePlans": {
              "urn:pulumi:pattern::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-pattern",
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
              "urn:pulumi:pattern::lab::shelf:index:Crate::-": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "-",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "x895361f"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "x895361f",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:pattern::lab::shelf:index:Crate::Web-App": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "Web-App",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "xdfa3476y-fixed-WEB-app"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "xdfa3476y-fixed-WEB-app",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:pattern::lab::shelf:index:Crate::not-vouched-for": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "not-vouched-for",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "__defaults": [
                                  "name"
                              ],
                              "name": "not-vouched-for-1a2b3c4"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "__defaults": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "__defaults": [
                          "name"
                      ],
                      "length": 0,
                      "name": "not-vouched-for-1a2b3c4",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:pattern::lab::shelf:index:Crate::other-name": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "other-name",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "unrelated-f85d30e"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:pattern::lab::pulumi:pulumi:Stack::lab-pattern",
                      "protect": false,
                      "provider": "urn:pulumi:pattern::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "unrelated-f85d30e",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
- deploy: random-value
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=random-value --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                  "newState": {
                      "urn": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:random-value::lab::shelf:index:Item::steady",
                  "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:random-value::lab::shelf:index:Item::steady",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:random-value::lab::shelf:index:Item::unsteady",
                  "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:random-value::lab::shelf:index:Item::unsteady",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "cdb4ee2"
                      },
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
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
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"same"},"outputs":{"length":4,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"same"},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"cdb4ee2"},"outputs":{},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"cdb4ee2"},"outputs":{"length":7,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"cdb4ee2"},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":3},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:random-value::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-random-value",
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
              "urn:pulumi:random-value::lab::shelf:index:Item::steady": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "steady",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "same"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "protect": false,
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 4,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "same"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:random-value::lab::shelf:index:Item::unsteady": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unsteady",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "cdb4ee2"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "protect": false,
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 7,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "cdb4ee2"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=random-value
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=random-value
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi preview --json --non-interactive --color=never --stack=random-value --save-plan=<plan-again> --event-log=<plan-again-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                  "newState": {
                      "urn": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:random-value::lab::shelf:index:Item::steady",
                  "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:random-value::lab::shelf:index:Item::steady",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:random-value::lab::shelf:index:Item::unsteady",
                  "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:random-value::lab::shelf:index:Item::unsteady",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "5ec1f7e"
                      },
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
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
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::steady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"same"},"outputs":{"length":4,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"same"},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"5ec1f7e"},"outputs":{},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:random-value::lab::shelf:index:Item::unsteady","custom":true,"id":"","parent":"urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value","inputs":{"text":"5ec1f7e"},"outputs":{"length":7,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"5ec1f7e"},"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":3},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:random-value::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-random-value",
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
              "urn:pulumi:random-value::lab::shelf:index:Item::steady": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "steady",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "same"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "protect": false,
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 4,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "same"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:random-value::lab::shelf:index:Item::unsteady": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unsteady",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "5ec1f7e"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:random-value::lab::pulumi:pulumi:Stack::lab-random-value",
                      "protect": false,
                      "provider": "urn:pulumi:random-value::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 7,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "5ec1f7e"
                  },
                  "seed": "<seed>"
              }
          }
      }
- deploy: steady
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=steady --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady",
                  "newState": {
                      "urn": "urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:steady::lab::shelf:index:Item::steady",
                  "provider": "urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:steady::lab::shelf:index:Item::steady",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "parent": "urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady",
                      "provider": "urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      }
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:steady::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:steady::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::shelf:index:Item::steady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:steady::lab::shelf:index:Item::steady","custom":true,"id":"","parent":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:steady::lab::shelf:index:Item::steady","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:steady::lab::shelf:index:Item::steady","custom":true,"id":"","parent":"urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady","inputs":{"text":"same"},"outputs":{"length":4,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"same"},"provider":"urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:steady::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-steady",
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
              "urn:pulumi:steady::lab::shelf:index:Item::steady": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "steady",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "same"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:steady::lab::pulumi:pulumi:Stack::lab-steady",
                      "protect": false,
                      "provider": "urn:pulumi:steady::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 4,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "same"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=steady
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=steady
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi preview --json --non-interactive --color=never --stack=steady --save-plan=<plan-again> --event-log=<plan-again-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview

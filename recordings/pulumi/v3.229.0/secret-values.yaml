format: 2
scenario: secret-values
description: Secrets in values, keys, documents, outputs and messages, of which the provider reads some back without their mark. Each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:604559bb7b893adf6c72830747dfe75e029fc75ad26c94fa51745c50e58a83fd
scenario_digest: sha256:f067ae3a7fa70f4a8c35d710a863da5f
steps:
- diff: diff
  files:
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        lab:database:
          users:
            - secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
        lab:rotated:
          secure: v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs
        lab:region: not-a-secret
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import base64
      import json

      import pulumi
      from shelf import EDITED, change, crate, item

      secret = pulumi.Output.secret
      password = pulumi.Config().require_object("database")["users"][0]
      rotated = pulumi.Config().require("rotated")
      encoded = base64.b64encode(rotated.encode()).decode()
      in_state = "CANARY-credentials-in-state"
      age = change("old", "new")

      item("secret-map", labels=secret({f"CANARY-credentials-{age}-key": "1"}))
      item("secret-beside-plain", labels={"plain": age, "key": secret(f"CANARY-credentials-{age}")}, tags=[age, secret(age * 3)])
      item("secret-within-secret", labels=secret({"inner": secret(f"CANARY-credentials-{age}-inner")}))
      item("secret-added", labels=change({"a": "1"}, {"a": "1", "key": secret("CANARY-credentials-added")}))
      item("no-longer-secret", text=change(secret("CANARY-credentials-was"), "CANARY-credentials-was-too"))
      item("config-secret-in-text", text=f"{age} {rotated}")
      item("config-secret-encoded", text=f"{age} {encoded}")
      item("config-secret-as-key", labels=change({"a": "1"}, {"a": "1", encoded: "1"}))
      item("becomes-secret", text=change("CANARY-marked-later", secret("CANARY-marked-later")), token=secret(in_state))
      item("mark-moves-inward", labels=change(secret({"key": "CANARY-credentials-x"}), {"key": secret("CANARY-credentials-x")}))
      item("output-becomes-secret", change({}, {"additional_secret_outputs": ["text"]}), text="CANARY-output")
      item("read-back-unmarked", text=secret("CANARY-credentials-read-back"))
      crate("unquoted-path", style="unquoted", labels={"a.b": secret({"CANARY-credentials-key": age * 3})})
      crate("unquoted-path-without-secret", style="unquoted", labels={"a.b": age})
      crate("dot-before-bracket", style="dotted", labels={'a."b"': age, "c.d": secret(age * 3)})
      # Pulumi's diff takes these documents apart and cuts long lines, so the whole secret is not there to be masked.
      crate(
          "copies-in-documents",
          json=json.dumps({"user": f"{age}-in-json", "password": in_state}),
          yaml=f"user: {age}-in-yaml\nhosts:\n  - {age}-host\n  - {age}-port\nlogin:\n  password: {in_state}\n  user: {age}-name\n",
          text=f"{age} {'-' * 125} {in_state}",
          public=json.dumps({"user": f"{age}-and-public"}),
      )

      pulumi.export("changedSecret", secret(f"CANARY-credentials-{age}-output"))
      pulumi.export("unchangedSecret", secret("CANARY-credentials-output"))
      if EDITED:
          pulumi.log.warn(f"not-a-secret, {password}, {encoded}, {in_state}, CANARY-credentials-old-inner")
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
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "config": {
              "lab:database": "{\"users\":[\"[secret]\"]}",
              "lab:region": "not-a-secret",
              "lab:rotated": "[secret]"
          },
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "changedSecret": "[secret]",
                          "unchangedSecret": "[secret]"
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
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "id": "becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 19,
                          "revision": 1,
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "id": "mark-moves-inward-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "id": "output-becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "outputs": {
                          "length": 13,
                          "revision": 1,
                          "text": "CANARY-output"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "text"
                      ],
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
                          "length": 28,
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "id": "copies-in-documents-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"old-and-public\"}",
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "outputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "length": 157,
                          "public": "{\"user\": \"old-and-public\"}",
                          "revision": 1,
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"new-and-public\"}",
                          "text": "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "json",
                      "public",
                      "text",
                      "yaml"
                  ],
                  "detailedDiff": {
                      "json": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "public": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "yaml": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "id": "dot-before-bracket-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "[secret]"
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "new",
                              "c.d": "[secret]"
                          },
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.[\"a.\\\"b\\\"\"]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels.[\"c.d\"]": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "id": "unquoted-path-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "[secret]"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "[secret]"
                          },
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.a.b.CANARY-credentials-key": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "id": "unquoted-path-without-secret-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "new"
                          },
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.a.b": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "id": "config-secret-as-key-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=": "1",
                              "a": "1"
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
                      "labels[\"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=\"]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "id": "config-secret-encoded-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "outputs": {
                          "length": 40,
                          "revision": 1,
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "id": "config-secret-in-text-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old CANARY-credentials-rotated"
                      },
                      "outputs": {
                          "length": 30,
                          "revision": 1,
                          "text": "old CANARY-credentials-rotated"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new CANARY-credentials-rotated"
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "id": "no-longer-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "outputs": {
                          "length": 22,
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-credentials-was-too"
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "id": "secret-added-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1",
                              "key": "[secret]"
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
                      "labels.key": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "id": "secret-beside-plain-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]",
                              "plain": "old"
                          },
                          "tags": [
                              "old",
                              "[secret]"
                          ]
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]",
                              "plain": "new"
                          },
                          "tags": [
                              "new",
                              "[secret]"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels",
                      "tags"
                  ],
                  "detailedDiff": {
                      "labels.key": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels.plain": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "id": "secret-map-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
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
                      "labels[\"CANARY-credentials-new-key\"]": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "labels[\"CANARY-credentials-old-key\"]": {
                          "kind": "delete",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "id": "secret-within-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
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
                      "labels.inner": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              }
          ],
          "diagnostics": [
              {
                  "message": "warning: not-a-secret, [secret], Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=, CANARY-credentials-in-state, CANARY-credentials-old-inner\n",
                  "severity": "warning"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 5,
              "update": 12
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:database":"{\"users\":[\"[secret]\"]}","lab:region":"not-a-secret","lab:rotated":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"warning: ","message":"not-a-secret, [secret], Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=, CANARY-credentials-in-state, CANARY-credentials-old-inner\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"new-and-public\"}","text":"new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["json","public","text","yaml"],"detailedDiff":{"json":{"diffKind":"update","inputDiff":false},"public":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false},"yaml":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"new-and-public\"}","text":"new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"},"outputs":{"json":"{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"new-and-public\"}","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["json","public","text","yaml"],"detailedDiff":{"json":{"diffKind":"update","inputDiff":false},"public":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false},"yaml":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"new","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.[\"a.\\\"b\\\"\"]":{"diffKind":"update","inputDiff":false},"labels.[\"c.d\"]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"new","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"new","c.d":"newnewnew"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.[\"a.\\\"b\\\"\"]":{"diffKind":"update","inputDiff":false},"labels.[\"c.d\"]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b.CANARY-credentials-key":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"newnewnew"}},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b.CANARY-credentials-key":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"new"},"style":"unquoted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"new"},"style":"unquoted"},"outputs":{"labels":{"a.b":"new"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=":"1","a":"1"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=":"1","a":"1"}},"outputs":{"labels":{"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=":"1","a":"1"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new [secret]"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new [secret]"},"outputs":{"length":30,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was-too"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was-too"},"outputs":{"length":26,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"CANARY-credentials-was-too"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1","key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.key":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1","key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{"labels":{"a":"1","key":"CANARY-credentials-added"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.key":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"new"},"tags":["new",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","tags"],"detailedDiff":{"labels.key":{"diffKind":"update","inputDiff":false},"labels.plain":{"diffKind":"update","inputDiff":false},"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"new"},"tags":["new",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-new","plain":"new"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["new","newnewnew"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","tags"],"detailedDiff":{"labels.key":{"diffKind":"update","inputDiff":false},"labels.plain":{"diffKind":"update","inputDiff":false},"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"CANARY-credentials-new-key\"]":{"diffKind":"add","inputDiff":false},"labels[\"CANARY-credentials-old-key\"]":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"CANARY-credentials-new-key\"]":{"diffKind":"add","inputDiff":false},"labels[\"CANARY-credentials-old-key\"]":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.inner":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.inner":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":5,"update":12},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "lab:database": {
                  "users": [
                      {
                          "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
                      }
                  ]
              },
              "lab:region": "not-a-secret",
              "lab:rotated": {
                  "secure": "v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs"
              }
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
                      "outputDiff": {
                          "updates": {
                              "changedSecret": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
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
                      "changedSecret": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "unchangedSecret": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "copies-in-documents",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "json": "{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                              "public": "{\"user\": \"new-and-public\"}",
                              "text": "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                              "yaml": "user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "json": "{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                      "length": 157,
                      "public": "{\"user\": \"new-and-public\"}",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                      "yaml": "user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "dot-before-bracket",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a.\"b\"": "new",
                                  "c.d": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a.\"b\"": "new",
                          "c.d": "newnewnew"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "dotted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "unquoted-path",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a.b": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a.b": {
                              "CANARY-credentials-key": "newnewnew"
                          }
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "unquoted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "unquoted-path-without-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a.b": "new"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a.b": "new"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "unquoted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "becomes-secret",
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
                          "text": [],
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 19,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "config-secret-as-key",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=": "1",
                                  "a": "1"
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
                          "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=": "1",
                          "a": "1"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "config-secret-encoded",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                      "length": 40,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "config-secret-in-text",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new CANARY-credentials-rotated"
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
                      "length": 30,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new CANARY-credentials-rotated"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "mark-moves-inward",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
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
                      "same"
                  ],
                  "state": {
                      "labels": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "no-longer-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "CANARY-credentials-was-too"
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
                      "length": 26,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "CANARY-credentials-was-too"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "output-becomes-secret",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "text"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 13,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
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
                      "length": 28,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-added": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-added",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a": "1",
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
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
                          "a": "1",
                          "key": "CANARY-credentials-added"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-beside-plain",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  },
                                  "plain": "new"
                              },
                              "tags": [
                                  "new",
                                  {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "key": "CANARY-credentials-new",
                          "plain": "new"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "new",
                          "newnewnew"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-map": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-map",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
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
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-within-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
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
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {
        "lab:database": {
          "value": "{\"users\":[\"CANARY-credentials-password\"]}",
          "objectValue": {
            "users": [
              "CANARY-credentials-password"
            ]
          },
          "secret": true
        },
        "lab:region": {
          "value": "not-a-secret",
          "secret": false
        },
        "lab:rotated": {
          "value": "CANARY-credentials-rotated",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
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
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "changedSecret": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          },
                          "unchangedSecret": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "id": "secret-map-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "id": "secret-beside-plain-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              },
                              "plain": "old"
                          },
                          "tags": [
                              "old",
                              {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          ]
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "id": "secret-within-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "id": "secret-added-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "id": "no-longer-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 22,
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "id": "config-secret-in-text-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old CANARY-credentials-rotated"
                      },
                      "outputs": {
                          "length": 30,
                          "revision": 1,
                          "text": "old CANARY-credentials-rotated"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "id": "config-secret-encoded-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "outputs": {
                          "length": 40,
                          "revision": 1,
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "id": "config-secret-as-key-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "id": "becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-marked-later",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 19,
                          "revision": 1,
                          "text": "CANARY-marked-later",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "id": "mark-moves-inward-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "id": "output-becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "outputs": {
                          "length": 13,
                          "revision": 1,
                          "text": "CANARY-output"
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
                          "length": 28,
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "id": "unquoted-path-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "id": "unquoted-path-without-secret-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "id": "dot-before-bracket-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "id": "copies-in-documents-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"old-and-public\"}",
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "outputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "length": 157,
                          "public": "{\"user\": \"old-and-public\"}",
                          "revision": 1,
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-2 |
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
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "changedSecret": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-old-output\""
                          },
                          "unchangedSecret": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-output\""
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "id": "secret-map-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"CANARY-credentials-old-key\":\"1\"}"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"CANARY-credentials-old-key\":\"1\"}"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "id": "secret-beside-plain-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-credentials-old\""
                              },
                              "plain": "old"
                          },
                          "tags": [
                              "old",
                              {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"oldoldold\""
                              }
                          ]
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "id": "secret-within-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"inner\":\"CANARY-credentials-old-inner\"}"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"inner\":\"CANARY-credentials-old-inner\"}"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "id": "secret-added-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "id": "no-longer-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-was\""
                          }
                      },
                      "outputs": {
                          "length": 22,
                          "revision": 1,
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-was\""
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "id": "config-secret-in-text-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old CANARY-credentials-rotated"
                      },
                      "outputs": {
                          "length": 30,
                          "revision": 1,
                          "text": "old CANARY-credentials-rotated"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "id": "config-secret-encoded-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "outputs": {
                          "length": 40,
                          "revision": 1,
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "id": "config-secret-as-key-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "id": "becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-marked-later",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-in-state\""
                          }
                      },
                      "outputs": {
                          "length": 19,
                          "revision": 1,
                          "text": "CANARY-marked-later",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-in-state\""
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "id": "mark-moves-inward-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"key\":\"CANARY-credentials-x\"}"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"key\":\"CANARY-credentials-x\"}"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "id": "output-becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "outputs": {
                          "length": 13,
                          "revision": 1,
                          "text": "CANARY-output"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-read-back\""
                          }
                      },
                      "outputs": {
                          "length": 28,
                          "revision": 1,
                          "text": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-read-back\""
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "id": "unquoted-path-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "{\"CANARY-credentials-key\":\"oldoldold\"}"
                              }
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "id": "unquoted-path-without-secret-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "id": "dot-before-bracket-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"oldoldold\""
                              }
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "id": "copies-in-documents-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"old-and-public\"}",
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "outputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "length": 157,
                          "public": "{\"user\": \"old-and-public\"}",
                          "revision": 1,
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config-2 |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-credentials-new-output\"",
          "secret": true
        },
        "sluiceway:secret1": {
          "value": "\"newnewnew\"",
          "secret": true
        },
        "sluiceway:secret2": {
          "value": "{\"CANARY-credentials-key\":\"newnewnew\"}",
          "secret": true
        },
        "sluiceway:secret3": {
          "value": "\"CANARY-marked-later\"",
          "secret": true
        },
        "sluiceway:secret4": {
          "value": "\"CANARY-credentials-x\"",
          "secret": true
        },
        "sluiceway:secret5": {
          "value": "\"CANARY-credentials-added\"",
          "secret": true
        },
        "sluiceway:secret6": {
          "value": "\"CANARY-credentials-new\"",
          "secret": true
        },
        "sluiceway:secret7": {
          "value": "\"newnewnew\"",
          "secret": true
        },
        "sluiceway:secret8": {
          "value": "{\"CANARY-credentials-new-key\":\"1\"}",
          "secret": true
        },
        "sluiceway:secret9": {
          "value": "{\"inner\":\"CANARY-credentials-new-inner\"}",
          "secret": true
        }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi preview --diff --suppress-outputs --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      Previewing update (dev):
        pulumi:pulumi:Stack: (same)
          [urn=urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev]
          ~ shelf:index:Item: (update)
              [id=secret-map-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::secret-map]
            ~ labels: {
                + CANARY-credentials-new-key: [secret]
                - CANARY-credentials-old-key: [secret]
              }
          ~ shelf:index:Item: (update)
              [id=secret-beside-plain-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain]
            ~ labels: {
                ~ key  : "CANARY-credentials-old" => [secret]
                ~ plain: "old" => "new"
              }
            ~ tags  : [
                ~ [0]: "old" => "new"
                ~ [1]: "oldoldold" => [secret]
              ]
          ~ shelf:index:Item: (update)
              [id=secret-within-secret-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret]
            ~ labels: {
                ~ inner: [secret] => [secret]
              }
          ~ shelf:index:Item: (update)
              [id=secret-added-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::secret-added]
            ~ labels: {
                + key: [secret]
              }
          ~ shelf:index:Item: (update)
              [id=no-longer-secret-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret]
            ~ text: [secret] => "CANARY-credentials-was-too"
          ~ shelf:index:Item: (update)
              [id=config-secret-in-text-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text]
            ~ text: "old [secret]" => "new [secret]"
          ~ shelf:index:Item: (update)
              [id=config-secret-encoded-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded]
            ~ text: "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=" => "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
          ~ shelf:index:Item: (update)
              [id=config-secret-as-key-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key]
            ~ labels: {
                + Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=: "1"
              }
          ~ shelf:index:Crate: (update)
              [id=unquoted-path-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path]
            ~ labels: {
                ~ a: {
                    ~ b: {
                      }
                  }
              }
          ~ shelf:index:Crate: (update)
              [id=unquoted-path-without-secret-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret]
            ~ labels: {
                ~ a: {
                  }
              }
          ~ shelf:index:Crate: (update)
              [id=dot-before-bracket-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket]
            ~ labels: {
                ~ a."b": "old" => "new"
                ~ c.d  : "oldoldold" => [secret]
              }
          ~ shelf:index:Crate: (update)
              [id=copies-in-documents-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents]
            ~ json  : (json) {
                  password: "CANARY-credentials-in-state"
                ~ user    : "old-in-json" => "new-in-json"
              }
            ~ public: (json) {
                ~ user: "old-and-public" => "new-and-public"
              }
            ~ text  : "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state" => "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state"
            ~ yaml  : (yaml) {
                ~ hosts: [
                    ~ [0]: "old-host" => "new-host"
                    ~ [1]: "old-port" => "new-port"
                  ]
                ~ login: {
                      password: "CANARY-credentials-in-state"
                    ~ user    : "old-name" => "new-name"
                  }
                ~ user : "old-in-yaml" => "new-in-yaml"
              }
      Resources:
          ~ 12 to update
          5 unchanged
    stderr: |
      warning: not-a-secret, [secret], Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=, CANARY-credentials-in-state, CANARY-credentials-old-inner
- drift: drift
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config-2
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:database":"{\"users\":[\"[secret]\"]}","lab:region":"not-a-secret","lab:rotated":"[secret]"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-x"}},"outputs":{"labels":{"key":"CANARY-credentials-x"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was"},"outputs":{"length":22,"revision":1,"text":"CANARY-credentials-was"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-by-hand"},"outputs":{"length":28,"revision":1,"text":"CANARY-credentials-by-hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"tags":["old","oldoldold"]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"CANARY-credentials-by-hand-key":"1"}},"outputs":{"labels":{"CANARY-credentials-by-hand-key":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"CANARY-credentials-by-hand-key\"]":{"diffKind":"add","inputDiff":false},"labels[\"CANARY-credentials-old-key\"]":{"diffKind":"delete","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"inner":"CANARY-credentials-old-inner"}},"outputs":{"labels":{"inner":"CANARY-credentials-old-inner"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":15,"update":2},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --refresh --save-plan=<plan-drift> --event-log=<plan-drift-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "lab:database": "{\"users\":[\"[secret]\"]}",
              "lab:region": "not-a-secret",
              "lab:rotated": "[secret]"
          },
          "steps": [
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "changedSecret": "[secret]",
                          "unchangedSecret": "[secret]"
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
                      "outputs": {
                          "changedSecret": "[secret]",
                          "unchangedSecret": "[secret]"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "id": "copies-in-documents-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"old-and-public\"}",
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "outputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "length": 157,
                          "public": "{\"user\": \"old-and-public\"}",
                          "revision": 1,
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "id": "copies-in-documents-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"old-and-public\"}",
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "outputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "length": 157,
                          "public": "{\"user\": \"old-and-public\"}",
                          "revision": 1,
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "id": "dot-before-bracket-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "[secret]"
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "id": "dot-before-bracket-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "[secret]"
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "id": "unquoted-path-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "[secret]"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "id": "unquoted-path-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "[secret]"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "id": "unquoted-path-without-secret-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "id": "unquoted-path-without-secret-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "id": "becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 19,
                          "revision": 1,
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "id": "becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 19,
                          "revision": 1,
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "id": "config-secret-as-key-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "id": "config-secret-as-key-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "id": "config-secret-encoded-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "outputs": {
                          "length": 40,
                          "revision": 1,
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "id": "config-secret-encoded-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "outputs": {
                          "length": 40,
                          "revision": 1,
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "id": "config-secret-in-text-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old CANARY-credentials-rotated"
                      },
                      "outputs": {
                          "length": 30,
                          "revision": 1,
                          "text": "old CANARY-credentials-rotated"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "id": "config-secret-in-text-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old CANARY-credentials-rotated"
                      },
                      "outputs": {
                          "length": 30,
                          "revision": 1,
                          "text": "old CANARY-credentials-rotated"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "id": "mark-moves-inward-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "id": "mark-moves-inward-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "id": "no-longer-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "outputs": {
                          "length": 22,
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "id": "no-longer-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]"
                      },
                      "outputs": {
                          "length": 22,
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
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "id": "output-becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "outputs": {
                          "length": 13,
                          "revision": 1,
                          "text": "CANARY-output"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "id": "output-becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "outputs": {
                          "length": 13,
                          "revision": 1,
                          "text": "CANARY-output"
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
                          "length": 28,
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
                          "length": 28,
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
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "id": "secret-added-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "id": "secret-added-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "id": "secret-beside-plain-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]",
                              "plain": "old"
                          },
                          "tags": [
                              "old",
                              "[secret]"
                          ]
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "id": "secret-beside-plain-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]",
                              "plain": "old"
                          },
                          "tags": [
                              "old",
                              "[secret]"
                          ]
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "id": "secret-map-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "id": "secret-map-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "id": "secret-within-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "id": "secret-within-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
                      },
                      "outputs": {
                          "labels": "[secret]",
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
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "changedSecret": "[secret]",
                          "unchangedSecret": "[secret]"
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
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "id": "becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 19,
                          "revision": 1,
                          "text": "CANARY-marked-later",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "[secret]",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "id": "mark-moves-inward-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "CANARY-credentials-x"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-x"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "id": "output-becomes-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "outputs": {
                          "length": 13,
                          "revision": 1,
                          "text": "CANARY-output"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-output"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "text"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "id": "copies-in-documents-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"old-and-public\"}",
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "outputs": {
                          "json": "{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "length": 157,
                          "public": "{\"user\": \"old-and-public\"}",
                          "revision": 1,
                          "text": "old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "json": "{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                          "public": "{\"user\": \"new-and-public\"}",
                          "text": "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                          "yaml": "user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "json",
                      "public",
                      "text",
                      "yaml"
                  ],
                  "detailedDiff": {
                      "json": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "public": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "yaml": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "id": "dot-before-bracket-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a.\"b\"": "old",
                              "c.d": "oldoldold"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.\"b\"": "new",
                              "c.d": "[secret]"
                          },
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.[\"a.\\\"b\\\"\"]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels.[\"c.d\"]": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "id": "unquoted-path-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": {
                                  "CANARY-credentials-key": "oldoldold"
                              }
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "[secret]"
                          },
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.a.b.CANARY-credentials-key": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "id": "unquoted-path-without-secret-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "style": "unquoted"
                      },
                      "outputs": {
                          "labels": {
                              "a.b": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a.b": "new"
                          },
                          "style": "unquoted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.a.b": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "id": "config-secret-as-key-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=": "1",
                              "a": "1"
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
                      "labels[\"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=\"]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "id": "config-secret-encoded-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "outputs": {
                          "length": 40,
                          "revision": 1,
                          "text": "old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "id": "config-secret-in-text-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old CANARY-credentials-rotated"
                      },
                      "outputs": {
                          "length": 30,
                          "revision": 1,
                          "text": "old CANARY-credentials-rotated"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new CANARY-credentials-rotated"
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "id": "no-longer-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-credentials-was"
                      },
                      "outputs": {
                          "length": 22,
                          "revision": 1,
                          "text": "CANARY-credentials-was"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-credentials-was-too"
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked",
                      "custom": true,
                      "id": "read-back-unmarked-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-credentials-by-hand"
                      },
                      "outputs": {
                          "length": 28,
                          "revision": 1,
                          "text": "CANARY-credentials-by-hand"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "id": "secret-added-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-added",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "a": "1",
                              "key": "[secret]"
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
                      "labels.key": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "id": "secret-beside-plain-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "outputs": {
                          "labels": {
                              "key": "CANARY-credentials-old",
                              "plain": "old"
                          },
                          "length": 0,
                          "revision": 1,
                          "tags": [
                              "old",
                              "oldoldold"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "key": "[secret]",
                              "plain": "new"
                          },
                          "tags": [
                              "new",
                              "[secret]"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels",
                      "tags"
                  ],
                  "detailedDiff": {
                      "labels.key": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels.plain": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags[1]": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "id": "secret-map-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "CANARY-credentials-by-hand-key": "1"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "CANARY-credentials-by-hand-key": "1"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-map",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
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
                      "labels[\"CANARY-credentials-by-hand-key\"]": {
                          "kind": "delete",
                          "inputDiff": false
                      },
                      "labels[\"CANARY-credentials-new-key\"]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "id": "secret-within-secret-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "inner": "CANARY-credentials-old-inner"
                          }
                      },
                      "outputs": {
                          "labels": {
                              "inner": "CANARY-credentials-old-inner"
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]"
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
                      "labels.inner": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              }
          ],
          "diagnostics": [
              {
                  "message": "warning: not-a-secret, [secret], Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=, CANARY-credentials-in-state, CANARY-credentials-old-inner\n",
                  "severity": "warning"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 4,
              "update": 13
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:database":"{\"users\":[\"[secret]\"]}","lab:region":"not-a-secret","lab:rotated":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"warning: ","message":"not-a-secret, [secret], Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=, CANARY-credentials-in-state, CANARY-credentials-old-inner\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"changedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unchangedSecret":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"new-and-public\"}","text":"new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["json","public","text","yaml"],"detailedDiff":{"json":{"diffKind":"update","inputDiff":false},"public":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false},"yaml":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"old-and-public\"}","text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"outputs":{"json":"{\"user\": \"old-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"old-and-public\"}","revision":1,"text":"old ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: old-in-yaml\nhosts:\n  - old-host\n  - old-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: old-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents","custom":true,"id":"copies-in-documents-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"json":"{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}","public":"{\"user\": \"new-and-public\"}","text":"new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"},"outputs":{"json":"{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}","length":157,"public":"{\"user\": \"new-and-public\"}","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state","yaml":"user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["json","public","text","yaml"],"detailedDiff":{"json":{"diffKind":"update","inputDiff":false},"public":{"diffKind":"update","inputDiff":false},"text":{"diffKind":"update","inputDiff":false},"yaml":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"new","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.[\"a.\\\"b\\\"\"]":{"diffKind":"update","inputDiff":false},"labels.[\"c.d\"]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"old","c.d":"oldoldold"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket","custom":true,"id":"dot-before-bracket-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.\"b\"":"new","c.d":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"dotted"},"outputs":{"labels":{"a.\"b\"":"new","c.d":"newnewnew"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.[\"a.\\\"b\\\"\"]":{"diffKind":"update","inputDiff":false},"labels.[\"c.d\"]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b.CANARY-credentials-key":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"oldoldold"}},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path","custom":true,"id":"unquoted-path-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"style":"unquoted"},"outputs":{"labels":{"a.b":{"CANARY-credentials-key":"newnewnew"}},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b.CANARY-credentials-key":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"new"},"style":"unquoted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"old"},"style":"unquoted"},"outputs":{"labels":{"a.b":"old"},"length":0,"revision":1,"style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret","custom":true,"id":"unquoted-path-without-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a.b":"new"},"style":"unquoted"},"outputs":{"labels":{"a.b":"new"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"unquoted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.a.b":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-marked-later","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::becomes-secret","custom":true,"id":"becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":19,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=":"1","a":"1"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key","custom":true,"id":"config-secret-as-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=":"1","a":"1"}},"outputs":{"labels":{"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=":"1","a":"1"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":1,"text":"old Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded","custom":true,"id":"config-secret-encoded-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"outputs":{"length":40,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new [secret]"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old [secret]"},"outputs":{"length":30,"revision":1,"text":"old [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text","custom":true,"id":"config-secret-in-text-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new [secret]"},"outputs":{"length":30,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new [secret]"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-x"}},"outputs":{"labels":{"key":"CANARY-credentials-x"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-x"}},"outputs":{"labels":{"key":"CANARY-credentials-x"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-x"}},"outputs":{"labels":{"key":"CANARY-credentials-x"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward","custom":true,"id":"mark-moves-inward-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{"labels":{"key":"CANARY-credentials-x"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":22,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was"},"outputs":{"length":22,"revision":1,"text":"CANARY-credentials-was"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was"},"outputs":{"length":22,"revision":1,"text":"CANARY-credentials-was"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was-too"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was"},"outputs":{"length":22,"revision":1,"text":"CANARY-credentials-was"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret","custom":true,"id":"no-longer-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-was-too"},"outputs":{"length":26,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"CANARY-credentials-was-too"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":"CANARY-output"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret","custom":true,"id":"output-becomes-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-output"},"outputs":{"length":13,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":1,"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-by-hand"},"outputs":{"length":28,"revision":1,"text":"CANARY-credentials-by-hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-by-hand"},"outputs":{"length":28,"revision":1,"text":"CANARY-credentials-by-hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-credentials-by-hand"},"outputs":{"length":28,"revision":1,"text":"CANARY-credentials-by-hand"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::read-back-unmarked","custom":true,"id":"read-back-unmarked-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":28,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1","key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.key":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"}},"outputs":{"labels":{"a":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-added","custom":true,"id":"secret-added-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1","key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"outputs":{"labels":{"a":"1","key":"CANARY-credentials-added"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.key":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"tags":["old",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"tags":["old","oldoldold"]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"tags":["old","oldoldold"]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"new"},"tags":["new",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","tags"],"detailedDiff":{"labels.key":{"diffKind":"update","inputDiff":false},"labels.plain":{"diffKind":"update","inputDiff":false},"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"tags":["old","oldoldold"]},"outputs":{"labels":{"key":"CANARY-credentials-old","plain":"old"},"length":0,"revision":1,"tags":["old","oldoldold"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain","custom":true,"id":"secret-beside-plain-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"new"},"tags":["new",{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"labels":{"key":"CANARY-credentials-new","plain":"new"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["new","newnewnew"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels","tags"],"detailedDiff":{"labels.key":{"diffKind":"update","inputDiff":false},"labels.plain":{"diffKind":"update","inputDiff":false},"tags[0]":{"diffKind":"update","inputDiff":false},"tags[1]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"CANARY-credentials-by-hand-key":"1"}},"outputs":{"labels":{"CANARY-credentials-by-hand-key":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"CANARY-credentials-by-hand-key\"]":{"diffKind":"add","inputDiff":false},"labels[\"CANARY-credentials-old-key\"]":{"diffKind":"delete","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"CANARY-credentials-by-hand-key":"1"}},"outputs":{"labels":{"CANARY-credentials-by-hand-key":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"CANARY-credentials-by-hand-key\"]":{"diffKind":"delete","inputDiff":false},"labels[\"CANARY-credentials-new-key\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"CANARY-credentials-by-hand-key":"1"}},"outputs":{"labels":{"CANARY-credentials-by-hand-key":"1"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-map","custom":true,"id":"secret-map-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels[\"CANARY-credentials-by-hand-key\"]":{"diffKind":"delete","inputDiff":false},"labels[\"CANARY-credentials-new-key\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"inner":"CANARY-credentials-old-inner"}},"outputs":{"labels":{"inner":"CANARY-credentials-old-inner"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"inner":"CANARY-credentials-old-inner"}},"outputs":{"labels":{"inner":"CANARY-credentials-old-inner"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.inner":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"inner":"CANARY-credentials-old-inner"}},"outputs":{"labels":{"inner":"CANARY-credentials-old-inner"},"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret","custom":true,"id":"secret-within-secret-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.inner":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":4,"update":13},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "lab:database": {
                  "users": [
                      {
                          "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
                      }
                  ]
              },
              "lab:region": "not-a-secret",
              "lab:rotated": {
                  "secure": "v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs"
              }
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
                      "outputDiff": {
                          "updates": {
                              "changedSecret": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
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
                      "changedSecret": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "unchangedSecret": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::copies-in-documents": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "copies-in-documents",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "json": "{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                              "public": "{\"user\": \"new-and-public\"}",
                              "text": "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                              "yaml": "user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "json": [],
                          "public": [],
                          "text": [],
                          "yaml": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "json": "{\"user\": \"new-in-json\", \"password\": \"CANARY-credentials-in-state\"}",
                      "length": 157,
                      "public": "{\"user\": \"new-and-public\"}",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new ----------------------------------------------------------------------------------------------------------------------------- CANARY-credentials-in-state",
                      "yaml": "user: new-in-yaml\nhosts:\n  - new-host\n  - new-port\nlogin:\n  password: CANARY-credentials-in-state\n  user: new-name\n"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::dot-before-bracket": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "dot-before-bracket",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a.\"b\"": "new",
                                  "c.d": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a.\"b\"": "new",
                          "c.d": "newnewnew"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "dotted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "unquoted-path",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a.b": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a.b": {
                              "CANARY-credentials-key": "newnewnew"
                          }
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "unquoted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::unquoted-path-without-secret": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "unquoted-path-without-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a.b": "new"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a.b": "new"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "unquoted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::becomes-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "becomes-secret",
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
                          "text": [],
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 19,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::config-secret-as-key": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "config-secret-as-key",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=": "1",
                                  "a": "1"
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
                          "Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ=": "1",
                          "a": "1"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::config-secret-encoded": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "config-secret-encoded",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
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
                      "length": 40,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::config-secret-in-text": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "config-secret-in-text",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new CANARY-credentials-rotated"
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
                      "length": 30,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new CANARY-credentials-rotated"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::mark-moves-inward": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "mark-moves-inward",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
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
                      "same"
                  ],
                  "state": {
                      "labels": {
                          "key": "CANARY-credentials-x"
                      },
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::no-longer-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "no-longer-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "CANARY-credentials-was-too"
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
                      "length": 26,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "CANARY-credentials-was-too"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::output-becomes-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "output-becomes-secret",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "text"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 13,
                      "revision": 1,
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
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
                      "update"
                  ],
                  "state": {
                      "length": 28,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-added": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-added",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a": "1",
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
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
                          "a": "1",
                          "key": "CANARY-credentials-added"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-beside-plain": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-beside-plain",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  },
                                  "plain": "new"
                              },
                              "tags": [
                                  "new",
                                  {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "key": "CANARY-credentials-new",
                          "plain": "new"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "new",
                          "newnewnew"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-map": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-map",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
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
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-within-secret": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-within-secret",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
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
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-credentials-new-output\"",
          "secret": true
        },
        "sluiceway:secret1": {
          "value": "\"newnewnew\"",
          "secret": true
        },
        "sluiceway:secret10": {
          "value": "{\"inner\":\"CANARY-credentials-new-inner\"}",
          "secret": true
        },
        "sluiceway:secret2": {
          "value": "{\"CANARY-credentials-key\":\"newnewnew\"}",
          "secret": true
        },
        "sluiceway:secret3": {
          "value": "\"CANARY-marked-later\"",
          "secret": true
        },
        "sluiceway:secret4": {
          "value": "\"CANARY-credentials-x\"",
          "secret": true
        },
        "sluiceway:secret5": {
          "value": "\"CANARY-credentials-read-back\"",
          "secret": true
        },
        "sluiceway:secret6": {
          "value": "\"CANARY-credentials-added\"",
          "secret": true
        },
        "sluiceway:secret7": {
          "value": "\"CANARY-credentials-new\"",
          "secret": true
        },
        "sluiceway:secret8": {
          "value": "\"newnewnew\"",
          "secret": true
        },
        "sluiceway:secret9": {
          "value": "{\"CANARY-credentials-new-key\":\"1\"}",
          "secret": true
        }
      }

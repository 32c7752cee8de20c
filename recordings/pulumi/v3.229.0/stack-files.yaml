format: 2
scenario: stack-files
description: Stack files that Pulumi can't use as they are. Without a key it gets a private copy, so that it writes none into the checkout. One that SOPS encrypted is refused.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:b14db3cca625d2e087b3da619a7c73c58a9bbf205c6ae0e54dffa0dbeccb4a2b
scenario_digest: sha256:09ab31c60701104280ac31f2ea96dd01
steps:
- deploy: deploy
  files:
    lab/Pulumi.dev.yaml: |
      config: {'lab:region': north}
    lab/Pulumi.not-in-backend.yaml: |
      config: {}
    lab/Pulumi.sops.yaml: |
      config:
        lab:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
    lab/Pulumi.yaml: |
      name: lab
      runtime: yaml
      resources:
        lamp:
          type: shelf:Item
          properties: {token: {fn::secret: CANARY-credentials-new}}
    lab/__main__.py: |
      """One item, until a scenario writes its own program."""

      from shelf import change, item

      item("lamp", text=change("off", "on"))
    lab/shelf.py: |
      """Declares resources one after the other, without dependencies between them."""

      import hashlib
      import os
      from pathlib import Path

      import pulumi

      EDITED = False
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
  - run: pulumi whoami --json --non-interactive
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &whoami |
      {
        "user": "root",
        "url": "file://<tmp>/state/backend"
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {
        "lab:region": {
          "value": "north",
          "secret": false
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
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
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "lab:region": "north"
          },
          "steps": [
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
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "diffReasons": [
                      "token"
                  ],
                  "detailedDiff": {
                      "token": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:region":"north"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [region]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [lamp]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["token"],"detailedDiff":{"token":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["token"],"detailedDiff":{"token":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1,"update":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "lab:region": "north"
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
              "urn:pulumi:dev::lab::shelf:index:Item::lamp": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "lamp",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "token": {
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
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "token": {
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
          "value": "\"CANARY-credentials-new\"",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --plan=<plan> --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:region":"north"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [region]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [lamp]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["token"],"detailedDiff":{"token":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":2,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["token"],"detailedDiff":{"token":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1,"update":1},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *whoami
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=not-in-backend --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: &config-2 |
      error: no stack named 'not-in-backend' found
  - run: pulumi stack export --non-interactive --color=never --stack=not-in-backend
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *config-2
  - run: pulumi preview --json --non-interactive --color=never --stack=not-in-backend --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stdout: |2

      ==> file <==

      ==> file <==
    stderr: *config-2
- preview: wrong-passphrase
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *whoami
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 2,
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {
          "config": {
              "lab:region": "north"
          },
          "steps": [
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
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 2,
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "diffReasons": [
                      "token"
                  ],
                  "detailedDiff": {
                      "token": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:region":"north"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [region]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [lamp]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":2,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["token"],"detailedDiff":{"token":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":2,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["token"],"detailedDiff":{"token":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1,"update":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
    stderr: |
      error: failed to encrypt secret value: failed to encrypt: incorrect passphrase, please set PULUMI_CONFIG_PASSPHRASE to the correct passphrase or set PULUMI_CONFIG_PASSPHRASE_FILE to a file containing the passphrase

format: 2
scenario: destroy
description: Stacks that are retired. Each stack is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:777e1fa5ecd5bd6ab0ba57f71cf91641b8b329964e4d35423f71bad71c0216e4
scenario_digest: sha256:a49c95a35e1967f42f70d51cb647a156
steps:
- preview: protected
  files:
    lab/Pulumi.everything.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.imported-elsewhere.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.living.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.only-outputs.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.protected.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import pulumi
      from shelf import STACK, declare, item

      if STACK == "everything":
          desk = declare(pulumi.ComponentResource, "lab:index:Desk", "component", None, {})
          hooks = pulumi.ResourceHookBinding(before_delete=[pulumi.ResourceHook("backup", lambda _: None)])
          first = item("with-hook", {"parent": desk, "hooks": hooks}, token="CANARY-secret-token")
          second = item("retained-and-imported-elsewhere", {"retain_on_delete": True, "depends_on": [first]})
          third = item("read", {"id": "spare-1", "depends_on": [second]})
          item("deleted", {"depends_on": [third]})
      if STACK == "only-outputs":
          pulumi.export("region", "north")
      if STACK == "protected":
          item("protected", {"protect": True})
      if STACK == "imported-elsewhere":
          item("shared")
      if STACK == "living":
          item("shared", {"import_": "shared-1"})
          item("taken-over", {"import_": "retained-and-imported-elsewhere-1"})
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
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: everything
        tool: pulumi
        destroy: true
      - path: lab
        name: only-outputs
        tool: pulumi
        destroy: true
      - path: lab
        name: protected
        tool: pulumi
        destroy: true
      - path: lab
        name: imported-elsewhere
        tool: pulumi
        destroy: true
      - path: lab
        name: living
        tool: pulumi
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.229.0
  - run: pulumi stack export --non-interactive --color=never --stack=protected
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
                      "urn": "urn:pulumi:protected::lab::pulumi:pulumi:Stack::lab-protected",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:protected::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:protected::lab::shelf:index:Item::protected",
                      "custom": true,
                      "id": "protected-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:protected::lab::pulumi:pulumi:Stack::lab-protected",
                      "protect": true,
                      "provider": "urn:pulumi:protected::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=protected
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
- preview: imported-elsewhere
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=imported-elsewhere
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
                      "urn": "urn:pulumi:imported-elsewhere::lab::pulumi:pulumi:Stack::lab-imported-elsewhere",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:imported-elsewhere::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:imported-elsewhere::lab::shelf:index:Item::shared",
                      "custom": true,
                      "id": "shared-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:imported-elsewhere::lab::pulumi:pulumi:Stack::lab-imported-elsewhere",
                      "provider": "urn:pulumi:imported-elsewhere::lab::pulumi:providers:shelf::default::<id-2>",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=imported-elsewhere
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=living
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
                      "urn": "urn:pulumi:living::lab::pulumi:pulumi:Stack::lab-living",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:living::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-3>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:living::lab::shelf:index:Item::shared",
                      "custom": true,
                      "id": "shared-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:living::lab::pulumi:pulumi:Stack::lab-living",
                      "provider": "urn:pulumi:living::lab::pulumi:providers:shelf::default::<id-3>",
                      "importID": "shared-1",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:living::lab::shelf:index:Item::taken-over",
                      "custom": true,
                      "id": "retained-and-imported-elsewhere-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:living::lab::pulumi:pulumi:Stack::lab-living",
                      "provider": "urn:pulumi:living::lab::pulumi:providers:shelf::default::<id-3>",
                      "importID": "retained-and-imported-elsewhere-1",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
- deploy: only-outputs
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=only-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-3 |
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
                      "urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=only-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=only-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-3
  - run: pulumi destroy --yes --skip-preview --json --non-interactive --color=never --stack=only-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: nothing-left
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=only-outputs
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
              "metadata": {}
          }
      }
- deploy: provider-refuses
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-4 |
      {
          "version": 4,
          "features": [
              "hooks"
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
                      "urn": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-4>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook",
                      "custom": true,
                      "id": "with-hook-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "CANARY-secret-token"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:everything::lab::lab:index:Desk::component",
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "BeforeDelete": [
                              "backup"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere",
                      "custom": true,
                      "id": "retained-and-imported-elsewhere-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "dependencies": [
                          "urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook"
                      ],
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::shelf:index:Item::read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "external": true,
                      "dependencies": [
                          "urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere"
                      ],
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::shelf:index:Item::deleted",
                      "custom": true,
                      "id": "deleted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "dependencies": [
                          "urn:pulumi:everything::lab::shelf:index:Item::read"
                      ],
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=living
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-4
  - run: pulumi destroy --yes --skip-preview --json --run-program --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"update failed\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","prefix":"error: ","message":"Unexpected <class 'Exception'>: the shelf keeps it:\n\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resOpFailedEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"status":2,"steps":5}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":true,"durationSeconds":0,"resourceChanges":{"same":5},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 4,
          "features": [
              "hooks"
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
                      "urn": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-4>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook",
                      "custom": true,
                      "id": "with-hook-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "token": "CANARY-secret-token"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-secret-token\""
                          }
                      },
                      "parent": "urn:pulumi:everything::lab::lab:index:Desk::component",
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>",
                      "propertyDependencies": {
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "BeforeDelete": [
                              "backup"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere",
                      "custom": true,
                      "id": "retained-and-imported-elsewhere-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "dependencies": [
                          "urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook"
                      ],
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::shelf:index:Item::read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "external": true,
                      "dependencies": [
                          "urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere"
                      ],
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"
                  },
                  {
                      "urn": "urn:pulumi:everything::lab::shelf:index:Item::deleted",
                      "custom": true,
                      "id": "deleted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything",
                      "dependencies": [
                          "urn:pulumi:everything::lab::shelf:index:Item::read"
                      ],
                      "provider": "urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>",
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
- deploy: everything
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-4
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=living
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-4
  - run: pulumi destroy --yes --skip-preview --json --run-program --non-interactive --color=never --stack=everything
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"discard","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"discard","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::lab:index:Desk$shelf:index:Item::with-hook","custom":true,"id":"with-hook-1","parent":"urn:pulumi:everything::lab::lab:index:Desk::component","inputs":{"token":"CANARY-secret-token"},"outputs":{"length":0,"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:everything::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:everything::lab::shelf:index:Item::retained-and-imported-elsewhere","custom":true,"id":"retained-and-imported-elsewhere-1","parent":"urn:pulumi:everything::lab::pulumi:pulumi:Stack::lab-everything","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:everything::lab::pulumi:providers:shelf::default::<id-4>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":5,"discard":1,"same":5},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: same-state
  files:
    copy/Pulumi.imported-elsewhere.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    copy/Pulumi.yaml: |
      name: lab
      runtime: yaml
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=imported-elsewhere
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=imported-elsewhere
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config

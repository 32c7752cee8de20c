format: 2
scenario: diff-masking
description: Pulumi's diff prints secrets that have lost their mark, whole and in pieces. It is withheld, like Pulumi's messages, if the state's secrets can't be read. The states are written into a backend in the repo.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:1bcd008f700b703e506f93055bd4b465f128ed7d9db0d3838c1fa1b28feb4307
scenario_digest: sha256:2b523e1321d2d09d00221e874095d015
steps:
- diff: pieces
  files:
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/lab/dev.json: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies", "type": "shelf:index:Crate", "custom": true, "id": "copies-1", "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev", "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "inputs": {"login": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-secret-old\""}, "tags": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "[\"CANARY-secret-old-item\"]"}}, "outputs": {"login": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-secret-old\""}, "tags": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "[\"CANARY-secret-old-item\"]"}}}
      ]}}}
    backend/.pulumi/stacks/warned/dev.json: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev", "type": "pulumi:pulumi:Stack", "outputs": {"password": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-secret-kept\""}}}
      ]}}}
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import json

      from shelf import crate

      unmarked = "CANARY-secret-unmarked"
      crate(
          "copies",
          login=unmarked,
          tags=["CANARY-secret-item"],
          json=json.dumps({"user": "in-json", "note": f"{'-' * 135} {unmarked}"}),
          longestWholeLine=unmarked.rjust(150, "-"),
          deepestYaml=f"[{unmarked}, {'[' * 199}deepest, [too-deep]{']' * 200}",
      )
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
        name: dev
        tool: pulumi
        set:
          tag: v1
      - path: warned
        name: dev
        tool: pulumi
    warned/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    warned/Pulumi.yaml: |
      name: warned
      runtime: yaml
      variables: {unused: {fn::unknown: x}}
      outputs: {region: south, password: {fn::secret: CANARY-secret-kept}}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.229.0
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "lab:tag": {
          "value": "v1",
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
                  "magic": "",
                  "version": ""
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
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies",
                      "custom": true,
                      "id": "copies-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "login": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-secret-old\""
                          },
                          "tags": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "[\"CANARY-secret-old-item\"]"
                          }
                      },
                      "outputs": {
                          "login": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-secret-old\""
                          },
                          "tags": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "[\"CANARY-secret-old-item\"]"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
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
              "lab:tag": "v1"
          },
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies",
                      "custom": true,
                      "id": "copies-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "login": "[secret]",
                          "tags": "[secret]"
                      },
                      "outputs": {
                          "login": "[secret]",
                          "tags": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "deepestYaml": "[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[deepest, [too-deep]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]",
                          "json": "{\"user\": \"in-json\", \"note\": \"--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-unmarked\"}",
                          "login": "CANARY-secret-unmarked",
                          "longestWholeLine": "--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked",
                          "tags": [
                              "CANARY-secret-item"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "deepestYaml": [],
                          "json": [],
                          "login": [],
                          "longestWholeLine": [],
                          "tags": []
                      }
                  },
                  "diffReasons": [
                      "deepestYaml",
                      "json",
                      "login",
                      "longestWholeLine",
                      "tags"
                  ],
                  "detailedDiff": {
                      "deepestYaml": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "json": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "login": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "longestWholeLine": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "tags[0]": {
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:tag":"v1"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies","custom":true,"id":"copies-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"tags":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"tags":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"deepestYaml":"[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[deepest, [too-deep]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]","json":"{\"user\": \"in-json\", \"note\": \"--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-unmarked\"}","login":"CANARY-secret-unmarked","longestWholeLine":"--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked","tags":["CANARY-secret-item"]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"diffs":["deepestYaml","json","login","longestWholeLine","tags"],"detailedDiff":{"deepestYaml":{"diffKind":"add","inputDiff":false},"json":{"diffKind":"add","inputDiff":false},"login":{"diffKind":"update","inputDiff":false},"longestWholeLine":{"diffKind":"add","inputDiff":false},"tags[0]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies","custom":true,"id":"copies-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"tags":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"tags":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::copies","custom":true,"id":"copies-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"deepestYaml":"[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[deepest, [too-deep]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]","json":"{\"user\": \"in-json\", \"note\": \"--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-unmarked\"}","login":"CANARY-secret-unmarked","longestWholeLine":"--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked","tags":["CANARY-secret-item"]},"outputs":{"deepestYaml":"[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[deepest, [too-deep]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]","json":"{\"user\": \"in-json\", \"note\": \"--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-unmarked\"}","length":0,"login":"CANARY-secret-unmarked","longestWholeLine":"--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["CANARY-secret-item"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"diffs":["deepestYaml","json","login","longestWholeLine","tags"],"detailedDiff":{"deepestYaml":{"diffKind":"add","inputDiff":false},"json":{"diffKind":"add","inputDiff":false},"login":{"diffKind":"update","inputDiff":false},"longestWholeLine":{"diffKind":"add","inputDiff":false},"tags[0]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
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
              "lab:tag": "v1"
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
              "urn:pulumi:dev::lab::shelf:index:Crate::copies": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "copies",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "deepestYaml": "[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[deepest, [too-deep]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]",
                              "json": "{\"user\": \"in-json\", \"note\": \"--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-unmarked\"}",
                              "longestWholeLine": "--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked"
                          },
                          "updates": {
                              "login": "CANARY-secret-unmarked",
                              "tags": [
                                  "CANARY-secret-item"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "deepestYaml": [],
                          "json": [],
                          "login": [],
                          "longestWholeLine": [],
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "deepestYaml": "[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[deepest, [too-deep]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]",
                      "json": "{\"user\": \"in-json\", \"note\": \"--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-unmarked\"}",
                      "length": 0,
                      "login": "CANARY-secret-unmarked",
                      "longestWholeLine": "--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "CANARY-secret-item"
                      ]
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi preview --diff --suppress-outputs --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      Previewing update (dev):
        pulumi:pulumi:Stack: (same)
          [urn=urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev]
          ~ shelf:index:Crate: (update)
              [id=copies-1]
              [urn=urn:pulumi:dev::lab::shelf:index:Crate::copies]
            + deepestYaml     : "[CANARY-secret-unmarked, [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[..."
            + json            : (json) {
                + note: "--------------------------------------------------------------------------------------------------------------------------------------- CANARY-secret-..."
                + user: "in-json"
              }

            ~ login           : [secret] => "CANARY-secret-unmarked"
            + longestWholeLine: "--------------------------------------------------------------------------------------------------------------------------------CANARY-secret-unmarked"
            ~ tags            : [
                ~ [0]: [secret] => "CANARY-secret-item"
              ]
      Resources:
          ~ 1 to update
          1 unchanged
- diff: stack-removed-before-export
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/warned
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "password": "[secret]"
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "diagnostics": [
              {
                  "message": "   3: variables: {unused: {\u001b[1;4mfn::unknown\u001b[0m: x}}\n\n",
                  "severity": "info#err"
              },
              {
                  "message": "  on Pulumi.yaml line 3:\n\n",
                  "severity": "info#err"
              },
              {
                  "message": "If you need to use the raw key 'fn::unknown', please open an issue at https://github.com/pulumi/pulumi-yaml/issues\n\n",
                  "severity": "info#err"
              },
              {
                  "message": "\u001b[33mWarning\u001b[0m: 'fn::' is a reserved prefix\n\n",
                  "severity": "info#err"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"Warning: 'fn::' is a reserved prefix\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"  on Pulumi.yaml line 3:\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"   3: variables: {unused: {fn::unknown: x}}\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"If you need to use the raw key 'fn::unknown', please open an issue at https://github.com/pulumi/pulumi-yaml/issues\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [unused]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","id":"","parent":"","inputs":{},"outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","id":"","parent":"","inputs":{},"outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","id":"","parent":"","inputs":{},"outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","id":"","parent":"","inputs":{},"outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev","id":"","parent":"","inputs":{},"outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"south"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "warned-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "region": "south"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "password": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "region": "south"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-2 |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-secret-kept\""
                          }
                      }
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: &stack-3 |
      error: no stack named 'dev' found
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *stack-3
- diff: stack-removed-before-diff
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/warned
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi preview --diff --suppress-outputs --non-interactive --color=never --stack=dev
    in: <root>/warned
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *stack-3

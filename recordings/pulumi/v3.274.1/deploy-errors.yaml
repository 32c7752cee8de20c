format: 2
scenario: deploy-errors
description: Deploys whose outputs depart from the plan, with and without another error, one whose state changes first, and a drift check of a single object. Each stack is a case, and its name says which. The states are in a backend in the repo.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:f1c4627394600fe32ed19807024d5343104cbcca8a8f20dab4589c8698bb6a05
scenario_digest: sha256:9f15fc5669d6280e22b9cf8b0963e0ca
steps:
- deploy: only-outputs
  files:
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/empty/dev.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:dev::empty::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:dev::empty::shelf:index:Item::gone", "type": "shelf:index:Item", "custom": true, "id": "gone-1", "parent": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev", "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"}
      ]}}}
    backend/.pulumi/stacks/lab/only-outputs.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs", "type": "pulumi:pulumi:Stack"}
      ]}}}
    backend/.pulumi/stacks/lab/prints-an-error.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error", "type": "pulumi:pulumi:Stack"}
      ]}}}
    backend/.pulumi/stacks/lab/writes-the-state-first.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first", "type": "lab:index:Desk", "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"},
        {"urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged", "type": "lab:index:Desk", "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"},
        {"urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached", "type": "lab:index:Desk", "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"}
      ]}}}
    empty/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    empty/Pulumi.yaml: |-
      {name: empty, runtime: yaml}
    lab/Pulumi.only-outputs.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.prints-an-error.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.writes-the-state-first.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import sys
      import time

      import pulumi
      from shelf import STACK, declare

      def component(name, options=None, **inputs):
          return declare(pulumi.ComponentResource, "lab:index:Desk", name, options, inputs)

      unsteady = "previewed" if pulumi.runtime.is_dry_run() else "deployed"
      pulumi.export("value", unsteady)
      if STACK == "writes-the-state-first":
          component("protected-first", {"protect": True})
          component("unchanged")
          component("violates", size=unsteady)
          component("not-reached", {"protect": True})
      elif unsteady == "deployed":
          print("ERROR: out of paper" if STACK == "prints-an-error" else "just a remark", file=sys.stderr)
          # The engine reads stderr at its own pace.
          time.sleep(0.5)
          pulumi.log.warn("a warning")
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
        name: only-outputs
        tool: pulumi
      - path: lab
        name: prints-an-error
        tool: pulumi
      - path: lab
        name: writes-the-state-first
        tool: pulumi
      - path: empty
        name: dev
        tool: pulumi
        set:
          tag: v1
        options:
          exactPlan: false
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=only-outputs --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs",
                  "oldState": {
                      "urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{"value":"previewed"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-only-outputs",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "value": "previewed"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "value": "previewed"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=only-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=only-outputs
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
              "resources": [
                  {
                      "urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=only-outputs
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=only-outputs --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"just a remark\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"warning: ","message":"a warning\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- deploy: prints-an-error
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=prints-an-error --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error",
                  "oldState": {
                      "urn": "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{"value":"previewed"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-prints-an-error",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "value": "previewed"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "value": "previewed"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=prints-an-error
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=prints-an-error
    in: <root>/lab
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
              "resources": [
                  {
                      "urn": "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=prints-an-error
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=prints-an-error --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"ERROR: out of paper\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"warning: ","message":"a warning\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- deploy: writes-the-state-first
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=writes-the-state-first --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates",
                  "newState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "previewed"
                      },
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "propertyDependencies": {
                          "size": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached",
                  "oldState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  },
                  "newState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "protect": true
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first",
                  "oldState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  },
                  "newState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "protect": true
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged",
                  "oldState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  },
                  "newState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                  "oldState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 1,
              "same": 4
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{"size":"previewed"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{"size":"previewed"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","protect":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","protect":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","protect":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","protect":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{"value":"previewed"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":4},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "not-reached",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "protect": true,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "protected-first",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "protect": true,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "unchanged",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "violates",
                      "custom": false,
                      "inputDiff": {
                          "adds": {
                              "size": "previewed"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "protect": false,
                      "propertyDependencies": {
                          "size": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-writes-the-state-first",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "value": "previewed"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "value": "previewed"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=writes-the-state-first
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=writes-the-state-first
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-3 |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  },
                  {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  },
                  {
                      "urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=writes-the-state-first
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-3
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=writes-the-state-first --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates","prefix":"error: ","message":"resource urn:pulumi:writes-the-state-first::lab::lab:index:Desk::violates violates plan: properties changed: ++size[{previewed}!={deployed}]\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","protect":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged","id":"","parent":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":3},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"Resource monitor has terminated, shutting down\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- drift: drift
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/empty
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config-2 |
      {
        "empty:tag": {
          "value": "v1",
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/empty
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-4 |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:dev::empty::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:dev::empty::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/empty
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "config": {
              "empty:tag": "v1"
          },
          "steps": [
              {
                  "op": "delete",
                  "urn": "urn:pulumi:dev::empty::shelf:index:Item::gone",
                  "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:dev::empty::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "delete": 1,
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"empty:tag":"v1"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1,"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "empty:tag": "v1"
          },
          "resourcePlans": {
              "urn:pulumi:dev::empty::pulumi:providers:shelf::default": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "empty-dev",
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
              "urn:pulumi:dev::empty::shelf:index:Item::gone": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              }
          }
      }
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/empty
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"empty:tag":"v1"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1,"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --refresh --save-plan=<plan-drift> --config-file=<stack.yaml> --event-log=<plan-drift-events> --show-sames --show-replacement-steps
    in: <root>/empty
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "empty:tag": "v1"
          },
          "steps": [
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::empty::shelf:index:Item::gone",
                  "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:dev::empty::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::empty::shelf:index:Item::gone",
                      "custom": true,
                      "id": "gone-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"empty:tag":"v1"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::empty::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::empty::shelf:index:Item::gone","custom":true,"id":"gone-1","parent":"urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "empty:tag": "v1"
          },
          "resourcePlans": {
              "urn:pulumi:dev::empty::pulumi:providers:shelf::default": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "empty-dev",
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
              }
          }
      }
- deploy: changed-meanwhile
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/empty
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config-2
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/empty
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-4
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/empty
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/empty
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:dev::empty::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  }
              ],
              "metadata": {}
          }
      }

format: 2
scenario: project-layouts
description: Projects that are found in several layouts, with what each reads elsewhere and what its approval covers. The hash changes if a file named "covered" is left out, or one named "ignored" is taken.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:7c3b57d6f77fc572455c6e9fcd313a4f4c0292f41301de0aba33c23dbda99322
scenario_digest: sha256:906e6e1f72805e4698042e2016e68e35
steps:
- preview: preview
  files:
    inline/Pulumi.dev.deploy.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    inline/Pulumi.yaml: |
      name: inline
      description: No part of the approval.
      runtime: yaml
      variables:
        name: covered-by-computed-path
        notice: {fn::readFile: './${name}'}
        candidate: covered-candidate
        scalars: [1, '1', true, 'true', plain, 'quoted', !!str 2, covered-in-list.txt]
        description: {b: 1, C: 2, a: 3}
      resources:
        login:
          type: pulumi:providers:shelf
          properties: {credentials: ignored-login.txt}
        lamp:
          type: shelf:Item
      outputs:
        revision: ${lamp.revision}
    inline/covered-by-computed-path: |-
      x
    inline/covered-candidate: |-
      x
    inline/covered-in-list.txt: |-
      x
    inline/ignored-login.txt: |-
      x
    lab/Pulumi.yaml: |-
      {name: lab, runtime: {name: python}, main: ../source/__main__.py, stackConfigDir: ../stacks}
    lab/__main__.py: |
      """One item, until a scenario writes its own program."""

      from shelf import change, item

      item("lamp", text=change("off", "on"))
    lab/covered-beside-project.txt: |-
      x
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
    plugged/Main.json: |-
      {"resources": {"lamp": {"type": "shelf:Item"}}}
    plugged/Pulumi.dev.yml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    plugged/Pulumi.yml: |
      x-name: &name plugged
      x-shared: &shared {runtime: yaml, name: overridden}
      <<: [*shared]
      name: *name
      plugins:
        providers: [{name: unused, path: ../plugins/provider}]
        analyzers: [{name: unused, path: ../plugins/analyzer}]
        languages: [{name: unused, path: language}]
    plugged/language/covered.py: |-
      x
    plugins/analyzer/covered.sh: |-
      x
    plugins/provider/covered-schema.txt: |-
      x
    plugins/provider/covered.go: |-
      "covered-schema.txt"
    plugins/provider/ignored.txt: |-
      x
    site/Pulumi.dev.json: |-
      {"encryptionsalt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}
    site/Pulumi.json: |-
      {"name": "site", "runtime": "yaml", "main": "program", "description": "ignored.txt"}
    site/program/Main.yaml: |
      variables:
        owner: {fn::invoke: {function: shelf:getOwner, return: name}}
        notice: {fn::readFile: covered-notice}
        word: ignored-word
      resources:
        file:
          type: shelf:Item
          properties: {box: {fn::fileAsset: covered-asset}}
        archive:
          type: shelf:Item
          properties: {box: {fn::fileArchive: pages}, text: 'revision ${file.revision}'}
    site/program/covered-asset: |-
      x
    site/program/covered-notice: |-
      x
    site/program/ignored-word: |-
      x
    site/program/ignored.py: |-
      x
    site/program/ignored.txt: |-
      x
    site/program/package.json: |-
      x
    site/program/pages/.pulumi/ignored.json: |-
      x
    site/program/pages/covered.html: |-
      x
    site/program/pages/dist/covered.js: |-
      x
    source/__main__.py: |
      import pulumi

      pulumi.export("revision", pulumi.CustomResource("shelf:index:Item", "lamp", {"revision": None}).revision)
      files = "covered-beside-program.txt", "covered-beside-project.txt"
    source/covered-beside-program.txt: |-
      x
    stacks/Pulumi.dev.deploy.yaml: |-
      settings: {}
    stacks/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    unused/empty/Pulumi.yaml: |-
      {name: empty, runtime: yaml}
    unused/list/Pulumi.yaml: |-
      [name]
    unused/nameless/Pulumi.yaml: |-
      {runtime: yaml}
    unused/no-json/Pulumi.json: |-
      {name
    unused/no-yaml/Pulumi.yaml: |-
      {name
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=dev.deploy --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/inline
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login",
                  "newState": {
                      "urn": "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login",
                      "custom": true,
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "credentials": "ignored-login.txt"
                      },
                      "parent": "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy",
                      "propertyDependencies": {
                          "credentials": []
                      },
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy",
                  "newState": {
                      "urn": "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp",
                  "provider": "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy",
                      "provider": "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "sourcePosition": "<position>",
                      "stackTrace": []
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
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [lamp]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [login]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [candidate]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [description]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [name]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [notice]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [scalars]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login","custom":true,"id":"","parent":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","inputs":{"credentials":"ignored-login.txt"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","inputs":{"credentials":"ignored-login.txt"},"outputs":{"credentials":"ignored-login.txt"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","id":"","parent":"","inputs":{},"outputs":{"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","inputs":{},"outputs":{},"provider":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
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
              "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default": {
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
              "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::login": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "login",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "credentials": "ignored-login.txt"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy",
                      "protect": false,
                      "propertyDependencies": {
                          "credentials": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "credentials": "ignored-login.txt"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "inline-dev.deploy",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev.deploy::inline::shelf:index:Item::lamp": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "lamp",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev.deploy::inline::pulumi:pulumi:Stack::inline-dev.deploy",
                      "protect": false,
                      "provider": "urn:pulumi:dev.deploy::inline::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "additionalSecretOutputs": [
                          "token"
                      ],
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev.deploy
    in: <root>/inline
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev.deploy
    in: <root>/inline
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
              "metadata": {}
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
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
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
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
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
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
                      "create"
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
                              "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::lamp": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "lamp",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/plugged
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev",
                  "newState": {
                      "urn": "urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::plugged::shelf:index:Item::lamp",
                  "provider": "urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev::plugged::shelf:index:Item::lamp",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev",
                      "provider": "urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "sourcePosition": "<position>",
                      "stackTrace": []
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
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [lamp]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::plugged::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::plugged::shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::plugged::shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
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
              "urn:pulumi:dev::plugged::pulumi:providers:shelf::default": {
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
              "urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "plugged-dev",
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
              "urn:pulumi:dev::plugged::shelf:index:Item::lamp": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "lamp",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::plugged::pulumi:pulumi:Stack::plugged-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::plugged::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "additionalSecretOutputs": [
                          "token"
                      ],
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/plugged
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/plugged
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/site
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev",
                  "newState": {
                      "urn": "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::site::shelf:index:Item::archive",
                  "provider": "urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev::site::shelf:index:Item::archive",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                              "path": "pages"
                          },
                          "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev",
                      "dependencies": [
                          "urn:pulumi:dev::site::shelf:index:Item::file"
                      ],
                      "provider": "urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": [],
                          "text": [
                              "urn:pulumi:dev::site::shelf:index:Item::file"
                          ]
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::site::shelf:index:Item::file",
                  "provider": "urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev::site::shelf:index:Item::file",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                              "path": "covered-asset"
                          }
                      },
                      "parent": "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev",
                      "provider": "urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "sourcePosition": "<position>",
                      "stackTrace": []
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
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [archive]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [file]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [notice]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [owner]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering variable [word]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::site::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::site::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::shelf:index:Item::archive","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::site::shelf:index:Item::archive","custom":true,"id":"","parent":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","path":"pages"},"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::shelf:index:Item::archive","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::site::shelf:index:Item::archive","custom":true,"id":"","parent":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","path":"pages"},"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"box":{".pulumi/ignored.json":"x","covered.html":"x","dist/covered.js":"x"},"length":36,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::shelf:index:Item::file","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::site::shelf:index:Item::file","custom":true,"id":"","parent":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"covered-asset"}},"outputs":{},"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::site::shelf:index:Item::file","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::site::shelf:index:Item::file","custom":true,"id":"","parent":"urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"covered-asset"}},"outputs":{"box":"x","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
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
              "urn:pulumi:dev::site::pulumi:providers:shelf::default": {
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
              "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "site-dev",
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
              "urn:pulumi:dev::site::shelf:index:Item::archive": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "archive",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                                  "path": "pages"
                              },
                              "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::site::shelf:index:Item::file"
                      ],
                      "provider": "urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": [],
                          "text": [
                              "urn:pulumi:dev::site::shelf:index:Item::file"
                          ]
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": {
                          ".pulumi/ignored.json": "x",
                          "covered.html": "x",
                          "dist/covered.js": "x"
                      },
                      "length": 36,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::site::shelf:index:Item::file": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "file",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                  "path": "covered-asset"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::site::pulumi:pulumi:Stack::site-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::site::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": "x",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/site
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/site
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack

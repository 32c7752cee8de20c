format: 2
scenario: project-files
description: The files that an approval covers when a value is not known yet, in a directory that is no git checkout. The hash changes if a file named "covered" is left out, or one named "ignored" is taken.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:0fec368493b6c4b307ad2e5cc13cedaf2cf61519c3ff27c5e12b0d84a5f58f0e
scenario_digest: sha256:d482ea3e60c30c6d8345082b1a9d3a9b
steps:
- preview: preview
  files:
    any/covered.txt: |-
      x
    any/steps/covered.py: |-
      here.parents[1]
    compiled/covered.js: |-
      x
    covered_first.py: |-
      x
    covered_library/covered.py: |-
      x
    covered_library/ignored.txt: |-
      x
    covered_second.py: |-
      x
    ignored_program: |-
      x
    inputs/a/covered.rego: |-
      x
    inputs/a/ignored.txt: |-
      x
    inputs/covered.txt: |-
      x
    inputs/deep/Pulumi.ignored.yaml: |-
      x
    inputs/deep/a/covered.txt: |-
      x
    inputs/deep/node_modules/ignored.txt: |-
      x
    lab/.hidden/ignored.py: |-
      x
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        lab:file: covered-by-config
        lab:directory: extras
        lab:command: cat covered-by-command.txt
        lab:list: [covered-by-list]
        lab:map: {key: covered-by-map}
        lab:noJson: '[covered'
        other:file: ignored-by-config.txt
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/[covered: |-
      x
    lab/__main__.py: |
      from shelf import item

      item("follower", text=item("source").revision.apply(str))
    lab/build/covered.py: |-
      x
    lab/coverage/ignored.py: |-
      x
    lab/covered-after-gap.txt: |-
      x
    lab/covered-backticks.txt: |-
      x
    lab/covered-by-command.txt: |-
      x
    lab/covered-by-config: |-
      x
    lab/covered-by-list: |-
      x
    lab/covered-by-map: |-
      x
    lab/covered-by-script.txt: |-
      x
    lab/covered-double.txt: |-
      x
    lab/covered-import.ts: |-
      x
    lab/covered-rooted.txt: |-
      x
    lab/covered-script.sh: |-
      cat "covered-by-script.txt"
    lab/covered-single.txt: |-
      x
    lab/covered-word: |-
      x
    lab/covered.sql: |-
      x
    lab/data/covered-in-block.txt: |-
      "ignored-by-data.txt"
    lab/dev.d/covered: |-
      x
    lab/extras/ignored.txt: |-
      x
    lab/ignored-argument: |-
      x
    lab/ignored-behind-a-file.txt: |-
      x
    lab/ignored-by-config.txt: |-
      x
    lab/ignored-by-data.txt: |-
      x
    lab/ignored-by-manifest.txt: |-
      x
    lab/ignored-by-other-language.txt: |-
      x
    lab/ignored-by-test.txt: |-
      x
    lab/ignored-import.ts: |-
      x
    lab/ignored-in-block.txt: |-
      x
    lab/ignored-report.txt: |-
      x
    lab/ignored-word: |-
      x
    lab/ignored.log: |-
      x
    lab/manuals/deep/covered.txt: |-
      x
    lab/mentions.py: |
      import covered_first, covered_second as second, ignored_program
      from covered_library import names

      quotes = "covered-double.txt", 'covered-single.txt'  # and `covered-backticks.txt`
      open("covered-word")
      label = "ignored-word"
      open("ignored-report.txt", "w")
      command = "sh covered-script.sh --fast ignored-argument"
      block = """
          cat data/covered-in-block.txt ignored-in-block.txt /
      """
      whole = "templates/", "node_modules/", "dist/covered-joined.txt"
      computed = f"settings/{name}.cfg", f"{base}/covered-after-gap.txt", name + ".sql"
      patterns = "manuals/**/*.md", "**/*.log", "*.d/.", glob("*")
      scripts = "./covered-import.js", "ignored-import.js", "../shared/covered-import"
      others = "/covered-rooted.txt", "covered-double.txt/../ignored-behind-a-file.txt"
      elsewhere = "../one/step/covered.py", "../two/steps/covered.py", "../any/steps/covered.py"
      modules = "../typed/covered", "../compiled/covered.js", "../styles/covered.css", "../lab/mentions.py"
      top = "../"
    lab/neighbour/app.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
    lab/neighbour/ignored.py: |-
      x
    lab/node_modules/ignored.py: |-
      x
    lab/other.d/ignored: |-
      x
    lab/package-lock.json: |-
      ../ignored-by-lock-file
    lab/project/Pulumi.yaml: |-
      {name: other, runtime: python}
    lab/project/ignored.py: |-
      x
    lab/requirements.txt: |
      -e ../package
      # "ignored-by-manifest.txt"
    lab/settings/covered.cfg: |-
      x
    lab/settings/ignored.txt: |-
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
    lab/templates/.hidden/covered.txt: |-
      x
    lab/templates/.mypy_cache/ignored.txt: |-
      x
    lab/templates/Pulumi.ignored.yaml: |-
      x
    lab/templates/a.egg-info/ignored.txt: |-
      x
    lab/templates/covered-tool.js: |-
      "ignored-by-other-language.txt"
    lab/templates/covered.txt: |-
      x
    lab/templates/dist/covered-joined.txt: |-
      x
    lab/templates/dist/ignored.txt: |-
      x
    lab/templates/env/ignored.py: |-
      ../ignored-by-installed-package
    lab/templates/env/pyvenv.cfg: |-
      x
    lab/templates/ignored.tfstate.backup: |-
      x
    lab/test_covered.py: |-
      open("ignored-by-test.txt")
    nested/covered.py: |-
      x
    one/ignored.txt: |-
      x
    one/step/covered-beside.txt: |-
      x
    one/step/covered.py: |-
      here.parent / "covered-beside.txt"
    package/covered.py: |-
      x
    package/ignored.txt: |-
      x
    package/package.json: |-
      {"dependencies": {"a": "file:../nested"}}
    shared/covered-import.json: |-
      x
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: dev
        tool: pulumi
        inputs:
        - inputs/*/*.rego
        - inputs/covered.txt
        - inputs/deep/**
      - path: lab/neighbour
        tool: kubectl
    styles/covered.css: |-
      ../ignored-by-style-sheet
    styles/ignored.js: |-
      x
    two/covered.txt: |-
      x
    two/steps/covered.py: |-
      here.parent.parent
    typed/covered.ts: |-
      x
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "lab:command": "cat covered-by-command.txt",
              "lab:directory": "extras",
              "lab:file": "covered-by-config",
              "lab:list": "[\"covered-by-list\"]",
              "lab:map": "{\"key\":\"covered-by-map\"}",
              "lab:noJson": "[covered",
              "other:file": "ignored-by-config.txt"
          },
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::follower",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::follower",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::source"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::source",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::source",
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
              "create": 3
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:command":"cat covered-by-command.txt","lab:directory":"extras","lab:file":"covered-by-config","lab:list":"[\"covered-by-list\"]","lab:map":"{\"key\":\"covered-by-map\"}","lab:noJson":"[covered","other:file":"ignored-by-config.txt"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::follower","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follower","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::follower","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::follower","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"length":36,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::source","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::source","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":3},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "lab:command": "cat covered-by-command.txt",
              "lab:directory": "extras",
              "lab:file": "covered-by-config",
              "lab:list": [
                  "covered-by-list"
              ],
              "lab:map": {
                  "key": "covered-by-map"
              },
              "lab:noJson": "[covered",
              "other:file": "ignored-by-config.txt"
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
              "urn:pulumi:dev::lab::shelf:index:Item::follower": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "follower",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::source"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 36,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::source": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "source",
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
    stdout: |
      {
        "lab:command": {
          "value": "cat covered-by-command.txt",
          "secret": false
        },
        "lab:directory": {
          "value": "extras",
          "secret": false
        },
        "lab:file": {
          "value": "covered-by-config",
          "secret": false
        },
        "lab:list": {
          "value": "[\"covered-by-list\"]",
          "objectValue": [
            "covered-by-list"
          ],
          "secret": false
        },
        "lab:map": {
          "value": "{\"key\":\"covered-by-map\"}",
          "objectValue": {
            "key": "covered-by-map"
          },
          "secret": false
        },
        "lab:noJson": {
          "value": "[covered",
          "secret": false
        },
        "other:file": {
          "value": "ignored-by-config.txt",
          "secret": false
        }
      }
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
              "metadata": {}
          }
      }

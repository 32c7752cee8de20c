format: 2
scenario: project-files-in-git
description: The files that an approval covers in a git checkout, when the deploy is not held to a plan. Git ignores all that is called "untracked". The hash changes if a file that says "counts" is left out, or one that says "left out" is taken.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:4d0fee8a64c5baa0f67c49cb8b00bc968450cdd863c59842a23eecf7f25c3d2e
scenario_digest: sha256:b82e45b0f419f42f003d7f522074d87b
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    '.gitignore': |
      *untracked*
      dev.cfg
      word.*
      z
    data/0-untracked-CANARY-credentials-password: |-
      counts
    data/bin/untracked-joined.txt: |-
      counts
    data/untracked.bin: |-
      counts
    dotnet/notes.txt: |-
      counts
    elsewhere.txt: |-
      left out
    inputs/a.md: |-
      left out
    inputs/a.txt: |-
      counts
    inputs/a/deep/a.txt: |-
      counts
    inputs/ab/deep/a.txt: |-
      left out
    inputs/untracked.txt: |-
      left out
    installed/site-packages/untracked.txt: |-
      left out
    installed/untracked.txt: |-
      counts
    lab/.hidden/notes.txt: |-
      counts
    lab/.pulumi/stacks/dev.txt: |-
      left out
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        lab:password:
          secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
        lab:nested: {list: [untracked-by-nested-config]}
    lab/Pulumi.other.json.tfstate: |-
      left out
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
      main: program/untracked-entry
      plugins:
        providers: [{name: unused, path: ../plugin}]
    lab/bin/untracked.py: |-
      left out
    lab/build/untracked.py: |-
      left out
    lab/dist/bundle.js: |-
      counts
    lab/neighbour/app.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
    lab/neighbour/deep/notes.txt: |-
      left out
    lab/notes.txt: |-
      counts
    lab/obj/untracked.py: |-
      left out
    lab/old.tfstate: |-
      left out
    lab/program/__main__.py: |-
      """No resources."""
    lab/program/app.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
    lab/program/deep/untracked.py: |-
      counts
    lab/program/dev.cfg: |-
      counts
    lab/program/mentions.py: |
      import os; import untracked_after_semicolon.inner, \
          os
      if os: from untracked_after_colon import name

      label = "word"
      shortest = open("z")  # /untracked-rooted
      after_gap = f"{base}/untracked-after-gap.txt"
      patterns = f"{stack}.cfg", "*.ini", "%s.toml", "${name}.properties", "untracked-fixed-*.csv", "templates/*"
      directories = "../../data/", "../../installed/", "../../installed/site-packages/"
      joined = "untracked-joined.txt", "untracked-not-in-package.txt"
      scripts = "./untracked-a.mjs", "./untracked-b", "../untracked-c", "./untracked-d/", "./untracked-e/.."
      log = open("untracked-appended.log", mode="ab"), open("untracked-read.log", "rb")
      last = "untracked-first.txt" + "unclosed untracked-after-last-quote.txt
    lab/program/notes.sh: |-
      cat "untracked-by-unnamed-script.txt"
    lab/program/one_step.py: |-
      os.path.dirname(here), "untracked-above.txt"
    lab/program/requirements.txt: |
      -e ../../package
      ..\..\dotnet\Library.csproj
    lab/program/requirements.txt.in: |-
      -e ../../other-package
    lab/program/templates/node_modules/untracked: |-
      left out
    lab/program/templates/untracked: |-
      counts
    lab/program/tool.config.py: |-
      "untracked-by-tool-config.txt"
    lab/program/untracked-a.mts: |-
      counts
    lab/program/untracked-after-last-quote.txt: |-
      left out
    lab/program/untracked-appended.log: |-
      left out
    lab/program/untracked-b.cjs: |-
      "untracked-by-cjs.txt"
    lab/program/untracked-by-cjs.txt: |-
      counts
    lab/program/untracked-by-nested-config: |-
      counts
    lab/program/untracked-by-tool-config.txt: |-
      left out
    lab/program/untracked-by-unnamed-script.txt: |-
      left out
    lab/program/untracked-e/...ts: |-
      left out
    lab/program/untracked-entry: |-
      counts
    lab/program/untracked-first.txt: |-
      counts
    lab/program/untracked-fixed-1.csv: |-
      counts
    lab/program/untracked-read.log: |-
      counts
    lab/program/untracked-rooted: |-
      left out
    lab/program/untracked.cfg: |-
      left out
    lab/program/untracked.ini: |-
      left out
    lab/program/untracked_after_colon.py: |-
      counts
    lab/program/untracked_after_semicolon/notes.py: |-
      counts
    lab/program/word.ini: |-
      counts
    lab/program/word.properties: |-
      counts
    lab/program/word.toml: |-
      counts
    lab/program/z: |-
      counts
    lab/project/Pulumi.json: |-
      {"name": "other", "runtime": "python"}
    lab/project/deep/notes.txt: |-
      left out
    lab/site-packages/untracked.py: |-
      left out
    lab/untracked-above.txt: |-
      counts
    lab/untracked-after-gap.txt: |-
      counts
    lab/untracked-by-ts.txt: |-
      counts
    lab/untracked-c.ts: |-
      "untracked-by-ts.txt"
    lab/untracked.py: |-
      counts
    lab/untracked.sh: |-
      left out
    lab/untracked.txt: |-
      left out
    lab/vendor/library.txt: |-
      counts
    lab/vendor/untracked.py: |-
      left out
    other-package/notes.txt: |-
      left out
    package/notes.txt: |-
      counts
    package/untracked-not-in-package.txt: |-
      left out
    package/untracked.py: |-
      counts
    package/untracked.txt: |-
      left out
    plugin/schema.txt: |-
      counts
    plugin/untracked-by-plugin.txt: |-
      counts
    plugin/untracked.cs: |-
      counts
    plugin/untracked.fs: |-
      counts
    plugin/untracked.go: |-
      counts
    plugin/untracked.java: |-
      counts
    plugin/untracked.kt: |-
      counts
    plugin/untracked.scala: |-
      counts
    plugin/untracked.sh: |-
      cat "untracked-by-plugin.txt"
    plugin/untracked.ts: |-
      left out
    plugin/untracked.vb: |-
      counts
    programs/compiled/Main.json: |-
      [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    programs/compiled/Main.yaml: |
      Variables:
        shared: &shared [untracked-word]
        again: *shared
        read: {fn::readFile: {fn::select: [0, *shared]}}
      Components: {type: [no provider], file: untracked-in-component}
      config: {above: .., file: untracked-in-config}
      resources: {lamp: {type: 'shelf:Item', properties: {text: untracked-in-resource}}}
      other: untracked-outside-the-program
      ---
      [&loop a, &loop [*loop]]
    programs/compiled/Pulumi.yaml: |-
      {name
    programs/compiled/package.json: |-
      ../../other-package
    programs/compiled/source.txt: |-
      {name: compiled, runtime: yaml, outputs: {region: north}}
    programs/compiled/untracked-in-component: |-
      counts
    programs/compiled/untracked-in-config: |-
      counts
    programs/compiled/untracked-in-resource: |-
      counts
    programs/compiled/untracked-outside-the-program: |-
      left out
    programs/compiled/untracked-word: |-
      counts
    programs/untracked.txt: |-
      left out
    projects/compiled/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    projects/compiled/Pulumi.yaml: |
      name: compiled
      runtime: {name: yaml, options: {compiler: cat source.txt}}
      main: ../../programs/compiled
      x-anchors: [&scalar a, *scalar, &list [1], *list, !!set {a}, !!seq [], {description: kept}]
      x-deepest: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    projects/untracked.txt: |-
      left out
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: dev
        tool: pulumi
        inputs:
        - inputs/*.txt
        - inputs/?/deep/*.txt
        options:
          exactPlan: false
      - path: lab/neighbour
        tool: kubectl
      - path: lab/program
        tool: kubectl
      - path: projects/compiled
        name: dev
        tool: pulumi
        options:
          exactPlan: false
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "lab:nested": "{\"list\":[\"untracked-by-nested-config\"]}",
              "lab:password": "[secret]"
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
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:nested":"{\"list\":[\"untracked-by-nested-config\"]}","lab:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "lab:nested": {
                  "list": [
                      "untracked-by-nested-config"
                  ]
              },
              "lab:password": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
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
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "lab:nested": {
          "value": "{\"list\":[\"untracked-by-nested-config\"]}",
          "objectValue": {
            "list": [
              "untracked-by-nested-config"
            ]
          },
          "secret": false
        },
        "lab:password": {
          "value": "CANARY-credentials-password",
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
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- data
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- data installed lab package plugin
    stdout: "\
      lab/.hidden/notes.txt\u0000lab/.pulumi/stacks/dev.txt\u0000lab/Pulumi.dev.yaml\u0000lab/Pulumi.other.json.tfstate\u0000lab/Pulumi.yaml\u0000lab/dist/bundle.js\u0000lab/neighbour/app.yaml\u0000lab/neighbour/deep/notes.txt\u0000lab/notes.txt\u0000lab/old.tfstate\u0000lab/program/__main__.py\u0000lab/program/app.yaml\u0000lab/program/mentions.py\u0000lab/program/notes.sh\u0000lab/program/one_step.py\u0000lab/program/requirements.txt\u0000lab/program/requirements.txt.in\u0000lab/program/tool.config.py\u0000lab/project/Pulumi.json\u0000lab/project/deep/notes.txt\u0000lab/vendor/library.txt\u0000package/notes.txt\u0000plugin/schema.txt\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- dotnet
    stdout: "\
      dotnet/notes.txt\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- inputs
    stdout: &ls-files "\
      inputs/a.md\u0000inputs/a.txt\u0000inputs/a/deep/a.txt\u0000inputs/ab/deep/a.txt\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- inputs
    stdout: *ls-files
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- installed
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- lab
    stdout: "\
      lab/.hidden/notes.txt\u0000lab/.pulumi/stacks/dev.txt\u0000lab/Pulumi.dev.yaml\u0000lab/Pulumi.other.json.tfstate\u0000lab/Pulumi.yaml\u0000lab/dist/bundle.js\u0000lab/neighbour/app.yaml\u0000lab/neighbour/deep/notes.txt\u0000lab/notes.txt\u0000lab/old.tfstate\u0000lab/program/__main__.py\u0000lab/program/app.yaml\u0000lab/program/mentions.py\u0000lab/program/notes.sh\u0000lab/program/one_step.py\u0000lab/program/requirements.txt\u0000lab/program/requirements.txt.in\u0000lab/program/tool.config.py\u0000lab/project/Pulumi.json\u0000lab/project/deep/notes.txt\u0000lab/vendor/library.txt\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- lab/program
    stdout: "\
      lab/program/__main__.py\u0000lab/program/app.yaml\u0000lab/program/mentions.py\u0000lab/program/notes.sh\u0000lab/program/one_step.py\u0000lab/program/requirements.txt\u0000lab/program/requirements.txt.in\u0000lab/program/tool.config.py\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- lab/program/untracked_after_semicolon
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- package
    stdout: "\
      package/notes.txt\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- plugin
    stdout: "\
      plugin/schema.txt\u0000"
- preview: compiled
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/projects/compiled
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev",
                  "newState": {
                      "urn": "urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev",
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
              "create": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:dev::compiled::pulumi:pulumi:Stack::compiled-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "compiled-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "region": "north"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "region": "north"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/projects/compiled
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/projects/compiled
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- programs/compiled
    stdout: &ls-files-2 "\
      programs/compiled/Main.json\u0000programs/compiled/Main.yaml\u0000programs/compiled/Pulumi.yaml\u0000programs/compiled/package.json\u0000programs/compiled/source.txt\u0000"
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- programs/compiled
    stdout: *ls-files-2
  - run: git -c safe.directory=<root> -c core.fsmonitor=false --literal-pathspecs ls-files -z --recurse-submodules -- projects/compiled
    stdout: "\
      projects/compiled/Pulumi.dev.yaml\u0000projects/compiled/Pulumi.yaml\u0000"

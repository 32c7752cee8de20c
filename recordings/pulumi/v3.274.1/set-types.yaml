format: 2
scenario: set-types
description: How each value of `set` is written to the private stack file, which the snapshot shows, and which outputs a source is known to declare. Each key is a case, and its name says which. Only the first stack exists in the backend.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:24b91b8263552ba57f2900860dfca8c5c91a58ab9f563091ed988a1afe90671d
scenario_digest: sha256:40554c7af0d3a647bd6586d72d17ae10
steps:
- preview: typed
  files:
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/capital/not-deployed.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:not-deployed::capital::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider", "outputs": {"declared": "x"}},
        {"urn": "urn:pulumi:not-deployed::capital::pulumi:pulumi:Stack::capital-not-deployed", "type": "pulumi:pulumi:Stack"}
      ]}}}
    backend/.pulumi/stacks/capital/only-a-resource.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-a-resource::capital::pulumi:pulumi:Stack::capital-only-a-resource", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:only-a-resource::capital::shelf:index:Item::lamp", "type": "shelf:index:Item", "custom": true, "id": "lamp-1"}
      ]}}}
    backend/.pulumi/stacks/capital/only-outputs.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-outputs::capital::pulumi:pulumi:Stack::capital-only-outputs", "type": "pulumi:pulumi:Stack", "outputs": {"declared": "x"}}
      ]}}}
    backend/.pulumi/stacks/typed/dev.json: |-
      {"version": 3, "checkpoint": {}}
    capital/Pulumi.not-deployed.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    capital/Pulumi.only-a-resource.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    capital/Pulumi.only-outputs.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    capital/Pulumi.yaml: |-
      {name: capital, runtime: yaml, Outputs: {declared: x}}
    compiled/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    compiled/Pulumi.yaml: |-
      {name: compiled, runtime: {name: yaml, options: {compiler: cat source.txt}}}
    json/Main.json: |-
      {"config": {"bareNull": null}}
    json/Main.yaml: ''
    json/Pulumi.blank.json: "\n"
    json/Pulumi.escapes.json: |-
      {"encryptionsalt": "none", "config": {"json:kept": "\ud83d\ude00"}}
    json/Pulumi.json: |-
      {"name": "json", "runtime": "yaml", "config": {"declaredSecret": {"secret": true}, "removedSecret": {"secret": true}}}
    merged/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    merged/Pulumi.yaml: |-
      {name: merged, runtime: yaml, outputs: {<<: {host: x}}}
    python/Pulumi.needs-json.yaml: |
      encryptedkey: a2V5
      config: &circle
        <<: *circle
        kept: [12, 0x1F, 1.5e+3, 010]
    python/Pulumi.too-deep.yaml: |
      encryptionsalt: none
      ---
    python/Pulumi.yaml: |-
      {name: python, runtime: python}
    reader/Pulumi.of-outputs.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    reader/Pulumi.of-resource.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    reader/Pulumi.waits.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    reader/Pulumi.yaml: |-
      {name: reader, runtime: yaml}
    sluiceway.yaml: |
      stacks:
      - path: typed
        name: dev
        tool: pulumi
        set:
          typedString: '1.10'
          typedNumber: '3'
          qualifiedNumber: '3'
          bareString: '1.10'
          bareNumber: '3'
          defaultString: '1.10'
          defaultNumber: '3'
          noDefault: '1.10'
          olderString: '1.10'
          olderNumber: '3'
          undeclared: '"é 😀"'
          other:namespace: '1.10'
          list:
            value:
            - a
            - 1
          declaredSecret:
            value:
              user: CANARY-secret-user
              password: CANARY-secret-password
      - path: python
        name: needs-json
        tool: pulumi
        set:
          notQuoted: '1.10'
          list:
            value:
            - safe
            - '<<': 1
      - path: python
        name: too-deep
        tool: pulumi
        set:
          tag: v1
      - path: json
        name: escapes
        tool: pulumi
        set:
          bareNull: '1.10'
          undeclared: '1.10'
          declaredSecret: CANARY-secret-declared
          removedSecret:
            value: null
      - path: json
        name: blank
        tool: pulumi
        set:
          tag: v1
      - path: capital
        name: not-deployed
        tool: pulumi
      - path: capital
        name: only-outputs
        tool: pulumi
      - path: capital
        name: only-a-resource
        tool: pulumi
      - path: compiled
        name: dev
        tool: pulumi
      - path: merged
        name: dev
        tool: pulumi
      - path: reader
        name: waits
        tool: pulumi
        set:
          declared:
            stack: capital:not-deployed
            output: declared
          undeclared:
            stack: capital:not-deployed
            output: undeclared
          ofCompiler:
            stack: compiled:dev
            output: host
          ofMerge:
            stack: merged:dev
            output: host
          ofPython:
            stack: python:too-deep
            output: host
      - path: reader
        name: of-outputs
        tool: pulumi
        set:
          host:
            stack: capital:only-outputs
            output: host
      - path: reader
        name: of-resource
        tool: pulumi
        set:
          host:
            stack: capital:only-a-resource
            output: host
    typed/Main.yaml: |
      configuration:
        olderString: {type: String}
        olderNumber: {type: Number}
      outputs:
        strings: ['${typedString}', '${bareString}', '${defaultString}', '${olderString}', '${undeclared}']
        numbers: ['${typedNumber}', '${olderNumber}']
        noAsset: {hash: sealed like any other key}
    typed/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    typed/Pulumi.yaml: |
      name: typed
      runtime: yaml
      config:
        typedString: {type: string}
        typedNumber: {type: integer}
        typed:qualifiedNumber: 2
        bareString: text
        bareNumber: 2
        defaultString: {default: text, secret: false}
        defaultNumber: {default: 2}
        noDefault: {description: text}
        declaredSecret: {secret: true}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi config set --secret typed:declaredSecret --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/typed
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/typed
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "other:namespace": {
          "value": "1.10",
          "secret": false
        },
        "typed:bareNumber": {
          "value": "3",
          "secret": false
        },
        "typed:bareString": {
          "value": "\"1.10\"",
          "secret": false
        },
        "typed:declaredSecret": {
          "value": "{\"password\": \"CANARY-secret-password\", \"user\": \"CANARY-secret-user\"}",
          "secret": true
        },
        "typed:defaultNumber": {
          "value": "3",
          "secret": false
        },
        "typed:defaultString": {
          "value": "\"1.10\"",
          "secret": false
        },
        "typed:list": {
          "value": "[\"a\",1]",
          "objectValue": [
            "a",
            1
          ],
          "secret": false
        },
        "typed:noDefault": {
          "value": "\"1.10\"",
          "secret": false
        },
        "typed:olderNumber": {
          "value": "3",
          "secret": false
        },
        "typed:olderString": {
          "value": "\"1.10\"",
          "secret": false
        },
        "typed:qualifiedNumber": {
          "value": "3",
          "secret": false
        },
        "typed:typedNumber": {
          "value": "3",
          "secret": false
        },
        "typed:typedString": {
          "value": "\"1.10\"",
          "secret": false
        },
        "typed:undeclared": {
          "value": "\"\\\"é 😀\\\"\"",
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/typed
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": null
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/typed
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "other:namespace": "1.10",
              "typed:bareNumber": "3",
              "typed:bareString": "\"1.10\"",
              "typed:declaredSecret": "[secret]",
              "typed:defaultNumber": "3",
              "typed:defaultString": "\"1.10\"",
              "typed:list": "[\"a\",1]",
              "typed:noDefault": "\"1.10\"",
              "typed:olderNumber": "3",
              "typed:olderString": "\"1.10\"",
              "typed:qualifiedNumber": "3",
              "typed:typedNumber": "3",
              "typed:typedString": "\"1.10\"",
              "typed:undeclared": "\"\\\"é 😀\\\"\""
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev",
                  "newState": {
                      "urn": "urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev",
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
                  "message": "\u001b[33mWarning\u001b[0m: Pulumi.yaml: root-level `configuration` field is deprecated; please use `config` instead.\n\n",
                  "severity": "info#err"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"other:namespace":"1.10","typed:bareNumber":"3","typed:bareString":"\"1.10\"","typed:declaredSecret":"[secret]","typed:defaultNumber":"3","typed:defaultString":"\"1.10\"","typed:list":"[\"a\",1]","typed:noDefault":"\"1.10\"","typed:olderNumber":"3","typed:olderString":"\"1.10\"","typed:qualifiedNumber":"3","typed:typedNumber":"3","typed:typedString":"\"1.10\"","typed:undeclared":"\"\\\"é 😀\\\"\""}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"Warning: Pulumi.yaml: root-level `configuration` field is deprecated; please use `config` instead.\n\n","color":"never","severity":"info#err"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [bareNumber]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [bareString]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [declaredSecret]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [defaultNumber]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [defaultString]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [list]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [noDefault]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [olderNumber]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [olderString]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [other:namespace]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [qualifiedNumber]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [typedNumber]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [typedString]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [undeclared]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered olderNumber\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered olderString\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev","id":"","parent":"","inputs":{},"outputs":{"noAsset":{"hash":"sealed like any other key"},"numbers":[3,3],"strings":["1.10","1.10","1.10","1.10","\"é 😀\""]},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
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
              "other:namespace": "1.10",
              "typed:bareNumber": "3",
              "typed:bareString": "\"1.10\"",
              "typed:declaredSecret": {
                  "secure": "<secure>"
              },
              "typed:defaultNumber": "3",
              "typed:defaultString": "\"1.10\"",
              "typed:list": [
                  "a",
                  1
              ],
              "typed:noDefault": "\"1.10\"",
              "typed:olderNumber": "3",
              "typed:olderString": "\"1.10\"",
              "typed:qualifiedNumber": "3",
              "typed:typedNumber": "3",
              "typed:typedString": "\"1.10\"",
              "typed:undeclared": "\"\\\"é 😀\\\"\""
          },
          "resourcePlans": {
              "urn:pulumi:dev::typed::pulumi:pulumi:Stack::typed-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "typed-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "noAsset": {
                                  "hash": "sealed like any other key"
                              },
                              "numbers": [
                                  3,
                                  3
                              ],
                              "strings": [
                                  "1.10",
                                  "1.10",
                                  "1.10",
                                  "1.10",
                                  "\"é 😀\""
                              ]
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "noAsset": {
                          "hash": "sealed like any other key"
                      },
                      "numbers": [
                          3,
                          3
                      ],
                      "strings": [
                          "1.10",
                          "1.10",
                          "1.10",
                          "1.10",
                          "\"é 😀\""
                      ]
                  },
                  "seed": "<seed>"
              }
          }
      }
- preview: needs-json
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/python
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &whoami |
      {
        "user": "root",
        "url": "file://../backend"
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=needs-json --config-file=<stack.json>
    in: <root>/python
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: &config |
      error: no stack named 'needs-json' found
  - run: pulumi stack export --non-interactive --color=never --stack=needs-json
    in: <root>/python
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *config
  - run: pulumi preview --json --non-interactive --color=never --stack=needs-json --save-plan=<plan> --config-file=<stack.json> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/python
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stdout: &preview |2

      ==> file <==

      ==> file <==
    stderr: *config
- preview: escapes
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi config set --secret json:declaredSecret --non-interactive --color=never --stack=escapes --config-file=<stack.json>
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: |
      error: no stack named 'escapes' found
- preview: blank
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *whoami
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=blank --config-file=<stack.json>
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: &config-2 |
      error: no stack named 'blank' found
  - run: pulumi stack export --non-interactive --color=never --stack=blank
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *config-2
  - run: pulumi preview --json --non-interactive --color=never --stack=blank --save-plan=<plan> --config-file=<stack.json> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/json
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stdout: *preview
    stderr: *config-2
- preview: waits
  commands:
  - run: pulumi stack export --non-interactive --color=never --stack=not-deployed
    in: <root>/capital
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
                      "urn": "urn:pulumi:not-deployed::capital::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf",
                      "outputs": {
                          "declared": "x"
                      }
                  },
                  {
                      "urn": "urn:pulumi:not-deployed::capital::pulumi:pulumi:Stack::capital-not-deployed",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/compiled
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: &stack |
      error: no stack named 'dev' found
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/merged
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *stack
  - run: pulumi stack export --non-interactive --color=never --stack=too-deep
    in: <root>/python
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: |
      error: no stack named 'too-deep' found
- preview: of-outputs
  commands:
  - run: pulumi stack export --non-interactive --color=never --stack=only-outputs
    in: <root>/capital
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
                      "urn": "urn:pulumi:only-outputs::capital::pulumi:pulumi:Stack::capital-only-outputs",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "declared": "x"
                      }
                  }
              ],
              "metadata": {}
          }
      }
- preview: of-resource
  commands:
  - run: pulumi stack export --non-interactive --color=never --stack=only-a-resource
    in: <root>/capital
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
                      "urn": "urn:pulumi:only-a-resource::capital::pulumi:pulumi:Stack::capital-only-a-resource",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:only-a-resource::capital::shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item"
                  }
              ],
              "metadata": {}
          }
      }
- preview: no-backend
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stderr: &whoami-2 |
      error: unable to open state directory "file://../absent" (resolved to "file://<root>/absent"): stat <root>/absent: no such file or directory
  - run: pulumi config set --secret sluiceway:check --non-interactive --color=never --stack=blank --config-file=<scratch.yaml>
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stderr: *whoami-2
- preview: too-deep
  files:
    python/Pulumi.too-deep.yaml: |-
      config: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/python
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *whoami

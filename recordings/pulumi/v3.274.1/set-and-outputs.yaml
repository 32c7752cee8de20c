format: 2
scenario: set-and-outputs
description: Values of `set` reach programs through a private stack file, in YAML for one stack and in JSON for the other. Some are outputs of a third stack, for which the rows wait.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:5d37f1ad68db7c3ea63181e69cc3161e4f6cf366752116a09f5a3c2902d0677a
scenario_digest: sha256:ee8b79aff2463863e0a88b1473f51bf4
steps:
- preview: source-not-in-backend
  files:
    app/Pulumi.lines.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        <<: [&first {host: from-the-first-merge, app:tag: from-a-merge}, {host: from-the-second-merge}, *first]
        app:config:replicas: 1
        removed: from-the-file
        kept: {quoted: "1", number: 1.5, flag: True, word: no, empty: ~, list: [a]}
    app/Pulumi.plain.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        <<: [&first {host: from-the-first-merge, app:tag: from-a-merge}, {host: from-the-second-merge}, *first]
        app:config:replicas: 1
        removed: from-the-file
        kept: {quoted: "1", number: 1.5, flag: True, word: no, empty: ~, list: [a]}
    app/Pulumi.yaml: |
      name: app
      runtime: yaml
      config:
        declaredSecret: {type: string, secret: true}
        removed: {type: string, default: the-default}
      outputs:
        all: {tag: "${tag}", host: "${host}", replicas: "${replicas}", removed: "${removed}", kept: "${kept}", limits: "${limits}"}
        hidden: ${declaredSecret}
    sluiceway.yaml: |
      stacks:
      - path: source
        name: dev
        tool: pulumi
      - path: app
        name: plain
        tool: pulumi
        set:
          tag:
            env: TAG
          app:replicas: 3
          removed:
            value: null
          declaredSecret: CANARY-secret-literal
          shelf:credentials:
            env: TOKEN
            secret: true
          host:
            stack: source:dev
            output: host
          limits:
            stack: source:dev
            output: limits
          login:
            stack: source:dev
            output: login
      - path: app
        name: lines
        tool: pulumi
        set:
          tag:
            value: "\n\t\"quoted\" {{ x }} ${y} é\n"
          declaredSecret:
            value: 'CANARY-secret-with-a-line-break

              '
          limits:
            value:
              list:
              - 1234567
              - true
              - 'no'
    source/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    source/Pulumi.yaml: |
      name: source
      runtime: yaml
      outputs:
        host: db.old.example
        limits: {ports: [80, 1234567], ratio: 0.5, open: true, version: "1.10"}
        login: {fn::secret: {user: CANARY-secret-user, pin: 90817}}
        nothing: null
  commands:
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: |
      error: no stack named 'dev' found
- deploy: deploy
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi config set --secret app:declaredSecret --non-interactive --color=never --stack=lines --config-file=<stack.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=lines --config-file=<stack.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {
        "app:declaredSecret": {
          "value": "CANARY-secret-with-a-line-break\n",
          "secret": true
        },
        "app:host": {
          "value": "from-the-first-merge",
          "secret": false
        },
        "app:kept": {
          "value": "{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}",
          "objectValue": {
            "empty": null,
            "flag": true,
            "list": [
              "a"
            ],
            "number": 1.5,
            "quoted": "1",
            "word": "no"
          },
          "secret": false
        },
        "app:limits": {
          "value": "{\"list\":[1234567,true,\"no\"]}",
          "objectValue": {
            "list": [
              1234567,
              true,
              "no"
            ]
          },
          "secret": false
        },
        "app:removed": {
          "value": "from-the-file",
          "secret": false
        },
        "app:replicas": {
          "value": "1",
          "secret": false
        },
        "app:tag": {
          "value": "\n\t\"quoted\" {{ x }} ${y} é\n",
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=lines
    in: <root>/app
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
  - run: pulumi preview --json --non-interactive --color=never --stack=lines --save-plan=<plan> --config-file=<stack.json> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/app
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "app:declaredSecret": "[secret]",
              "app:host": "from-the-first-merge",
              "app:kept": "{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}",
              "app:limits": "{\"list\":[1234567,true,\"no\"]}",
              "app:removed": "from-the-file",
              "app:replicas": "1",
              "app:tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines",
                  "newState": {
                      "urn": "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines",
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"app:declaredSecret":"[secret]","app:host":"from-the-first-merge","app:kept":"{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}","app:limits":"{\"list\":[1234567,true,\"no\"]}","app:removed":"from-the-file","app:replicas":"1","app:tag":"\n\t\"quoted\" {{ x }} ${y} é\n"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [declaredSecret]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [host]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [kept]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [limits]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [removed]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [replicas]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered declaredSecret\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered removed\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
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
              "app:declaredSecret": {
                  "secure": "<secure>"
              },
              "app:host": "from-the-first-merge",
              "app:kept": {
                  "empty": null,
                  "flag": true,
                  "list": [
                      "a"
                  ],
                  "number": 1.5,
                  "quoted": "1",
                  "word": "no"
              },
              "app:limits": {
                  "list": [
                      1234567,
                      true,
                      "no"
                  ]
              },
              "app:removed": "from-the-file",
              "app:replicas": "1",
              "app:tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
          },
          "resourcePlans": {
              "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "app-lines",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "all": {
                                  "host": "from-the-first-merge",
                                  "kept": {
                                      "flag": true,
                                      "list": [
                                          "a"
                                      ],
                                      "number": 1.5,
                                      "quoted": "1",
                                      "word": "no"
                                  },
                                  "limits": {
                                      "list": [
                                          1234567,
                                          true,
                                          "no"
                                      ]
                                  },
                                  "removed": "from-the-file",
                                  "replicas": 1,
                                  "tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
                              },
                              "hidden": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "all": {
                          "host": "from-the-first-merge",
                          "kept": {
                              "flag": true,
                              "list": [
                                  "a"
                              ],
                              "number": 1.5,
                              "quoted": "1",
                              "word": "no"
                          },
                          "limits": {
                              "list": [
                                  1234567,
                                  true,
                                  "no"
                              ]
                          },
                          "removed": "from-the-file",
                          "replicas": 1,
                          "tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
                      },
                      "hidden": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=lines --config-file=<secrets.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "app:removed": {
          "value": "the-default",
          "secret": false
        },
        "sluiceway:secret0": {
          "value": "\"CANARY-secret-with-a-line-break\\n\"",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=lines
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=lines --plan=<plan> --config-file=<stack.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"app:declaredSecret":"[secret]","app:host":"from-the-first-merge","app:kept":"{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}","app:limits":"{\"list\":[1234567,true,\"no\"]}","app:removed":"from-the-file","app:replicas":"1","app:tag":"\n\t\"quoted\" {{ x }} ${y} é\n"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [declaredSecret]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [host]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [kept]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [limits]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [removed]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [replicas]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered declaredSecret\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered removed\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1},"PolicyPacks":{},"isPreview":false,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/source
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
                  "newState": {
                      "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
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
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.old.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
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
              "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "source-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "host": "db.old.example",
                              "limits": {
                                  "open": true,
                                  "ports": [
                                      80,
                                      1234567
                                  ],
                                  "ratio": 0.5,
                                  "version": "1.10"
                              },
                              "login": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "host": "db.old.example",
                      "limits": {
                          "open": true,
                          "ports": [
                              80,
                              1234567
                          ],
                          "ratio": 0.5,
                          "version": "1.10"
                      },
                      "login": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config-2 |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "{\"pin\":90817,\"user\":\"CANARY-secret-user\"}",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --plan=<plan>
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.old.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1},"PolicyPacks":{},"isPreview":false,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-2 |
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
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "host": "db.old.example",
                          "limits": {
                              "open": true,
                              "ports": [
                                  80,
                                  1234567
                              ],
                              "ratio": 0.5,
                              "version": "1.10"
                          },
                          "login": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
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
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-3 |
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
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "host": "db.old.example",
                          "limits": {
                              "open": true,
                              "ports": [
                                  80,
                                  1234567
                              ],
                              "ratio": 0.5,
                              "version": "1.10"
                          },
                          "login": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "{\"pin\":90817,\"user\":\"CANARY-secret-user\"}"
                          }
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
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi config set --secret app:declaredSecret --non-interactive --color=never --stack=plain --config-file=<stack.yaml>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
  - run: pulumi config set --secret shelf:credentials --non-interactive --color=never --stack=plain --config-file=<stack.yaml>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
  - run: pulumi config set --secret app:login --non-interactive --color=never --stack=plain --config-file=<stack.yaml>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=plain --config-file=<stack.yaml>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "app:declaredSecret": {
          "value": "CANARY-secret-literal",
          "secret": true
        },
        "app:host": {
          "value": "db.old.example",
          "secret": false
        },
        "app:kept": {
          "value": "{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}",
          "objectValue": {
            "empty": null,
            "flag": true,
            "list": [
              "a"
            ],
            "number": 1.5,
            "quoted": "1",
            "word": "no"
          },
          "secret": false
        },
        "app:limits": {
          "value": "{\"open\":true,\"ports\":[80,1234567],\"ratio\":0.5,\"version\":\"1.10\"}",
          "objectValue": {
            "open": true,
            "ports": [
              80,
              1234567
            ],
            "ratio": 0.5,
            "version": "1.10"
          },
          "secret": false
        },
        "app:login": {
          "value": "{\"pin\": 90817, \"user\": \"CANARY-secret-user\"}",
          "secret": true
        },
        "app:removed": {
          "value": "the-default",
          "secret": false
        },
        "app:replicas": {
          "value": "3",
          "secret": false
        },
        "app:tag": {
          "value": "v1.2",
          "secret": false
        },
        "shelf:credentials": {
          "value": "CANARY-secret-token",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=plain
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi preview --json --non-interactive --color=never --stack=plain --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/app
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "app:declaredSecret": "[secret]",
              "app:host": "db.old.example",
              "app:kept": "{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}",
              "app:limits": "{\"open\":true,\"ports\":[80,1234567],\"ratio\":0.5,\"version\":\"1.10\"}",
              "app:login": "[secret]",
              "app:removed": "the-default",
              "app:replicas": "3",
              "app:tag": "v1.2",
              "shelf:credentials": "[secret]"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain",
                  "newState": {
                      "urn": "urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain",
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"app:declaredSecret":"[secret]","app:host":"db.old.example","app:kept":"{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}","app:limits":"{\"open\":true,\"ports\":[80,1234567],\"ratio\":0.5,\"version\":\"1.10\"}","app:login":"[secret]","app:removed":"the-default","app:replicas":"3","app:tag":"v1.2","shelf:credentials":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [declaredSecret]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [host]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [kept]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [limits]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [login]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [removed]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [replicas]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [shelf:credentials]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered declaredSecret\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered removed\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"db.old.example","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"removed":"the-default","replicas":3,"tag":"v1.2"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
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
              "app:declaredSecret": {
                  "secure": "<secure>"
              },
              "app:host": "db.old.example",
              "app:kept": {
                  "empty": null,
                  "flag": true,
                  "list": [
                      "a"
                  ],
                  "number": 1.5,
                  "quoted": "1",
                  "word": "no"
              },
              "app:limits": {
                  "open": true,
                  "ports": [
                      80,
                      1234567
                  ],
                  "ratio": 0.5,
                  "version": "1.10"
              },
              "app:login": {
                  "secure": "<secure>"
              },
              "app:removed": "the-default",
              "app:replicas": "3",
              "app:tag": "v1.2",
              "shelf:credentials": {
                  "secure": "<secure>"
              }
          },
          "resourcePlans": {
              "urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "app-plain",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "all": {
                                  "host": "db.old.example",
                                  "kept": {
                                      "flag": true,
                                      "list": [
                                          "a"
                                      ],
                                      "number": 1.5,
                                      "quoted": "1",
                                      "word": "no"
                                  },
                                  "limits": {
                                      "open": true,
                                      "ports": [
                                          80,
                                          1234567
                                      ],
                                      "ratio": 0.5,
                                      "version": "1.10"
                                  },
                                  "removed": "the-default",
                                  "replicas": 3,
                                  "tag": "v1.2"
                              },
                              "hidden": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "all": {
                          "host": "db.old.example",
                          "kept": {
                              "flag": true,
                              "list": [
                                  "a"
                              ],
                              "number": 1.5,
                              "quoted": "1",
                              "word": "no"
                          },
                          "limits": {
                              "open": true,
                              "ports": [
                                  80,
                                  1234567
                              ],
                              "ratio": 0.5,
                              "version": "1.10"
                          },
                          "removed": "the-default",
                          "replicas": 3,
                          "tag": "v1.2"
                      },
                      "hidden": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=plain --config-file=<secrets.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "app:removed": {
          "value": "the-default",
          "secret": false
        },
        "sluiceway:secret0": {
          "value": "\"CANARY-secret-literal\"",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=plain
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=plain --plan=<plan> --config-file=<stack.yaml>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"app:declaredSecret":"[secret]","app:host":"db.old.example","app:kept":"{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}","app:limits":"{\"open\":true,\"ports\":[80,1234567],\"ratio\":0.5,\"version\":\"1.10\"}","app:login":"[secret]","app:removed":"the-default","app:replicas":"3","app:tag":"v1.2","shelf:credentials":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [declaredSecret]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [host]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [kept]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [limits]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [login]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [removed]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [replicas]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [shelf:credentials]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered declaredSecret\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered removed\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:plain::app::pulumi:pulumi:Stack::app-plain","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"db.old.example","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"removed":"the-default","replicas":3,"tag":"v1.2"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1},"PolicyPacks":{},"isPreview":false,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: output-changes
  files:
    source/Pulumi.yaml: |
      name: source
      runtime: yaml
      outputs:
        host: db.new.example
        limits: {ports: [80, 1234567], ratio: 0.5, open: true, version: "1.10"}
        login: {fn::secret: {user: CANARY-secret-user, pin: 90817}}
        nothing: null
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi config set --secret app:declaredSecret --non-interactive --color=never --stack=lines --config-file=<stack.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=lines --config-file=<stack.json>
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=lines
    in: <root>/app
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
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
              "resources": [
                  {
                      "urn": "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "all": {
                              "host": "from-the-first-merge",
                              "kept": {
                                  "flag": true,
                                  "list": [
                                      "a"
                                  ],
                                  "number": 1.5,
                                  "quoted": "1",
                                  "word": "no"
                              },
                              "limits": {
                                  "list": [
                                      1234567,
                                      true,
                                      "no"
                                  ]
                              },
                              "removed": "from-the-file",
                              "replicas": 1,
                              "tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
                          },
                          "hidden": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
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
  - run: pulumi preview --json --non-interactive --color=never --stack=lines --save-plan=<plan> --config-file=<stack.json> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/app
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "app:declaredSecret": "[secret]",
              "app:host": "from-the-first-merge",
              "app:kept": "{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}",
              "app:limits": "{\"list\":[1234567,true,\"no\"]}",
              "app:removed": "from-the-file",
              "app:replicas": "1",
              "app:tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
          },
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines",
                  "oldState": {
                      "urn": "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "all": {
                              "host": "from-the-first-merge",
                              "kept": {
                                  "flag": true,
                                  "list": [
                                      "a"
                                  ],
                                  "number": 1.5,
                                  "quoted": "1",
                                  "word": "no"
                              },
                              "limits": {
                                  "list": [
                                      1234567,
                                      true,
                                      "no"
                                  ]
                              },
                              "removed": "from-the-file",
                              "replicas": 1,
                              "tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
                          },
                          "hidden": "[secret]"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"app:declaredSecret":"[secret]","app:host":"from-the-first-merge","app:kept":"{\"empty\":null,\"flag\":true,\"list\":[\"a\"],\"number\":1.5,\"quoted\":\"1\",\"word\":\"no\"}","app:limits":"{\"list\":[1234567,true,\"no\"]}","app:removed":"from-the-file","app:replicas":"1","app:tag":"\n\t\"quoted\" {{ x }} ${y} é\n"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [declaredSecret]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [host]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [kept]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [limits]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [removed]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [replicas]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [tag]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered declaredSecret\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered removed\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines","id":"","parent":"","inputs":{},"outputs":{"all":{"host":"from-the-first-merge","kept":{"flag":true,"list":["a"],"number":1.5,"quoted":"1","word":"no"},"limits":{"list":[1234567,true,"no"]},"removed":"from-the-file","replicas":1,"tag":"\n\t\"quoted\" {{ x }} ${y} é\n"},"hidden":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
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
              "app:declaredSecret": {
                  "secure": "<secure>"
              },
              "app:host": "from-the-first-merge",
              "app:kept": {
                  "empty": null,
                  "flag": true,
                  "list": [
                      "a"
                  ],
                  "number": 1.5,
                  "quoted": "1",
                  "word": "no"
              },
              "app:limits": {
                  "list": [
                      1234567,
                      true,
                      "no"
                  ]
              },
              "app:removed": "from-the-file",
              "app:replicas": "1",
              "app:tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
          },
          "resourcePlans": {
              "urn:pulumi:lines::app::pulumi:pulumi:Stack::app-lines": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "app-lines",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "all": {
                          "host": "from-the-first-merge",
                          "kept": {
                              "flag": true,
                              "list": [
                                  "a"
                              ],
                              "number": 1.5,
                              "quoted": "1",
                              "word": "no"
                          },
                          "limits": {
                              "list": [
                                  1234567,
                                  true,
                                  "no"
                              ]
                          },
                          "removed": "from-the-file",
                          "replicas": 1,
                          "tag": "\n\t\"quoted\" {{ x }} ${y} é\n"
                      },
                      "hidden": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/source
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "host": "db.old.example",
                          "limits": {
                              "open": true,
                              "ports": [
                                  80,
                                  1234567
                              ],
                              "ratio": 0.5,
                              "version": "1.10"
                          },
                          "login": "[secret]"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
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
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.old.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.old.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.old.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.old.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev","id":"","parent":"","inputs":{},"outputs":{"host":"db.new.example","limits":{"open":true,"ports":[80,1234567],"ratio":0.5,"version":"1.10"},"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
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
              "urn:pulumi:dev::source::pulumi:pulumi:Stack::source-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "source-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "updates": {
                              "host": "db.new.example"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "host": "db.new.example",
                      "limits": {
                          "open": true,
                          "ports": [
                              80,
                              1234567
                          ],
                          "ratio": 0.5,
                          "version": "1.10"
                      },
                      "login": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config-2
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-3
- preview: wrong-passphrase
  commands:
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stderr: |
      error: could not deserialize deployment: failed to decrypt: incorrect passphrase, please set PULUMI_CONFIG_PASSPHRASE to the correct passphrase or set PULUMI_CONFIG_PASSPHRASE_FILE to a file containing the passphrase
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/source
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stderr: |
      error: incorrect passphrase

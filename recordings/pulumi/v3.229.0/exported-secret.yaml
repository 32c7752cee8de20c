format: 2
scenario: exported-secret
description: A secret changes beside a resource that is exported as a whole. Pulumi's plan lists that output every time.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:fb88575c45b57c61f7b5035e7a059f68e58531d7adb239f36ff43a6882ce3d4e
steps:
- deploy: deploy
  files:
    team/Pulumi.dev.yaml: |
      encryptionsalt: v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ==
    team/Pulumi.yaml: |
      name: team
      runtime: python
    team/__main__.py: |
      """A component that holds items, as a team's own abstraction would."""

      import pulumi


      def item(name: str, text: object, **options: object) -> pulumi.CustomResource:
          """Put an item on the shelf."""
          properties = {"text": text, "revision": None}
          return pulumi.CustomResource("shelf:index:Item", name, properties, pulumi.ResourceOptions(**options))


      desk = pulumi.ComponentResource("team:index:Desk", "desk")
      lamp = item("lamp", "CANARY-lamp-text", parent=desk)
      desk.register_outputs({})
      pulumi.export("login", {"desk": desk, "password": pulumi.Output.secret("CANARY-new-password")})
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/team
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "login": {
                              "desk": {
                                  "id": null,
                                  "urn": "urn:pulumi:dev::team::team:index:Desk::desk"
                              },
                              "password": "[secret]"
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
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
                  "urn": "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp",
                  "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-lamp-text"
                      },
                      "outputs": {
                          "length": 16,
                          "revision": 1,
                          "text": "CANARY-lamp-text"
                      },
                      "parent": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-lamp-text"
                      },
                      "parent": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::team::team:index:Desk::desk",
                  "oldState": {
                      "urn": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "custom": false,
                      "type": "team:index:Desk",
                      "parent": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "custom": false,
                      "type": "team:index:Desk",
                      "parent": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 3
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::team::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::team::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::team::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::team::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"@isPulumiResource":true,"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":3},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:dev::team::pulumi:providers:shelf::default": {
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
              "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "team-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "updates": {
                              "login": {
                                  "desk": {
                                      "@isPulumiResource": true,
                                      "id": null,
                                      "urn": "urn:pulumi:dev::team::team:index:Desk::desk"
                                  },
                                  "password": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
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
                      "login": {
                          "desk": {
                              "@isPulumiResource": true,
                              "id": null,
                              "urn": "urn:pulumi:dev::team::team:index:Desk::desk"
                          },
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "lamp",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "protect": false,
                      "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 16,
                      "revision": 1,
                      "text": "CANARY-lamp-text"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::team::team:index:Desk::desk": {
                  "goal": {
                      "type": "team:index:Desk",
                      "name": "desk",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/team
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
                      "salt": "v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "login": {
                              "desk": {
                                  "id": null,
                                  "urn": "urn:pulumi:dev::team::team:index:Desk::desk"
                              },
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "custom": false,
                      "type": "team:index:Desk",
                      "parent": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::team::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-lamp-text"
                      },
                      "outputs": {
                          "length": 16,
                          "revision": 1,
                          "text": "CANARY-lamp-text"
                      },
                      "parent": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config-2 |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-new-password\"",
          "secret": true
        }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/team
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
                      "salt": "v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "login": {
                              "desk": {
                                  "id": null,
                                  "urn": "urn:pulumi:dev::team::team:index:Desk::desk"
                              },
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-old-password\""
                              }
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "custom": false,
                      "type": "team:index:Desk",
                      "parent": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::team::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-lamp-text"
                      },
                      "outputs": {
                          "length": 16,
                          "revision": 1,
                          "text": "CANARY-lamp-text"
                      },
                      "parent": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --plan=<plan>
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{"login":{"desk":{"id":null,"urn":"urn:pulumi:dev::team::team:index:Desk::desk"},"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}}},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":3},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: after
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/team
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config-2
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/team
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
                      "salt": "v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "login": {
                              "desk": {
                                  "id": null,
                                  "urn": "urn:pulumi:dev::team::team:index:Desk::desk"
                              },
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "plaintext": "\"CANARY-new-password\""
                              }
                          }
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "custom": false,
                      "type": "team:index:Desk",
                      "parent": "urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::team::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-lamp-text"
                      },
                      "outputs": {
                          "length": 16,
                          "revision": 1,
                          "text": "CANARY-lamp-text"
                      },
                      "parent": "urn:pulumi:dev::team::team:index:Desk::desk",
                      "provider": "urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }

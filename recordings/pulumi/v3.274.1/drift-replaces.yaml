format: 2
scenario: drift-replaces
description: Someone moves the database. The check calls it an update, and the repair replaces it.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:704eeb166e16bc235b2d66bec201723f6b29e95f1ca89a7d77c251981fa30c2e
steps:
- drift: drift
  files:
    shop/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        shop:password:
          secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
    shop/Pulumi.yaml: |
      name: shop
      runtime: yaml
      config:
        password:
          type: string
          secret: true
      resources:
        db:
          type: shelf:Item
          properties:
            shelf: north
            token: ${password}
        app:
          type: shelf:Item
          properties:
            text: CANARY-app-banner
            labels:
              tier: web
          options:
            dependsOn: ['${db}']
      outputs:
        region: ${db.shelf}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/shop
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview |
      {
          "config": {
              "shop:password": "[secret]"
          },
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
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
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "id": "app-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "outputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "length": 17,
                          "revision": 1,
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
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
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 3
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shop:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [password]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [app]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [db]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered password\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":3},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "shop:password": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
              "urn:pulumi:dev::shop::pulumi:providers:shelf::default": {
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
              "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "shop-dev",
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
                      "region": "north"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::shop::shelf:index:Item::app": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "app",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "labels": {
                          "tier": "web"
                      },
                      "length": 17,
                      "revision": 1,
                      "text": "CANARY-app-banner"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::shop::shelf:index:Item::db": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "db",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1,
                      "shelf": "north",
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {
        "shop:password": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/shop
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
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::shop::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                  {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "id": "app-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "outputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "length": 17,
                          "revision": 1,
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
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
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &refresh |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shop:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":2,"update":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --refresh --save-plan=<plan-drift> --event-log=<plan-drift-events> --show-sames --show-replacement-steps
    in: <root>/shop
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &preview-2 |
      {
          "config": {
              "shop:password": "[secret]"
          },
          "steps": [
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "delete": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "id": "app-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "outputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "length": 17,
                          "revision": 1,
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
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
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "id": "app-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "outputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "length": 17,
                          "revision": 1,
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "refresh",
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "delete": true,
                      "id": "db-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::db",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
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
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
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
                  "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                  "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "id": "app-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "outputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "length": 17,
                          "revision": 1,
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::shop::shelf:index:Item::app",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": {
                              "tier": "web"
                          },
                          "text": "CANARY-app-banner"
                      },
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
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
              "replace": 1,
              "same": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shop:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [password]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [app]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [db]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered password\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":1,"same":2},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "shop:password": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
              "urn:pulumi:dev::shop::pulumi:providers:shelf::default": {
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
              "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "shop-dev",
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
                      "region": "north"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::shop::shelf:index:Item::app": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "app",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::shop::shelf:index:Item::db"
                      ],
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "labels": {
                          "tier": "web"
                      },
                      "length": 17,
                      "revision": 1,
                      "text": "CANARY-app-banner"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::shop::shelf:index:Item::db": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "db",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "north"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "token": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "north",
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
- deploy: deploy
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/shop
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *refresh
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --refresh --save-plan=<plan-drift> --event-log=<plan-drift-events> --show-sames --show-replacement-steps
    in: <root>/shop
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *preview-2
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --refresh --plan=<plan-drift>
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shop:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [password]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [app]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [db]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered password\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-2","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-2","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-2","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"delete":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":1,"same":2},"PolicyPacks":{},"isPreview":false,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

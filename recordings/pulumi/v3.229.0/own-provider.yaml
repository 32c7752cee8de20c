format: 2
scenario: own-provider
description: A provider that the program names is a resource like any other.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:bb9d13165b1cd2d0dd25f5106e28110dc58549a4b67ff19c50d867b5d6c03f2b
steps:
- preview: preview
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
        own:
          type: pulumi:providers:shelf
          options:
            dependsOn: ['${app}']
        note:
          type: shelf:Item
          options:
            provider: ${own}
      outputs:
        region: ${db.shelf}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan>
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shop:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [password]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [app]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [db]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [note]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [own]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"config already registered password\n\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::own","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::own","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::own","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::shop::pulumi:providers:shelf::own","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::shop::shelf:index:Item::note","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::note","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::own::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::own::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::shop::shelf:index:Item::note","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::note","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::own::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::own::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::app","custom":true,"id":"app-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"labels":{"tier":"web"},"text":"CANARY-app-banner"},"outputs":{"labels":{"tier":"web"},"length":17,"revision":1,"text":"CANARY-app-banner"},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::shop::shelf:index:Item::db","custom":true,"id":"db-1","parent":"urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":1,"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::shop::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2,"same":3},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "shop:password": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/shop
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

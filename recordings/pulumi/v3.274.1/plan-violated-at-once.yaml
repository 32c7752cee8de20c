format: 2
scenario: plan-violated-at-once
description: The plan stops the program before anything is written.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:17b1dae75824a0439d77eaf7d666b045e71cd0314aa1ea61fab58be2bd546cb1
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
      lamp = item("lamp", "CANARY-previewed" if pulumi.runtime.is_dry_run() else "CANARY-deployed", parent=desk)
      desk.register_outputs({})
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan>
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-previewed"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-previewed"},"outputs":{"length":16,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"CANARY-previewed"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":2,"update":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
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
                  "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
                  "version": "v3.274.1"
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
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","prefix":"error: ","message":"resource urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp violates plan: properties changed: ~~text[{CANARY-previewed}!={CANARY-deployed}]\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":2},"PolicyPacks":{},"isPreview":false,"result":"failed"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"Resource monitor has terminated, shutting down\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

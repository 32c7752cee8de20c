format: 2
scenario: made-in-apply
description: An item is made from a value that the preview does not know. With exactPlan off it is deployed unseen.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:11e3642320a8e14f83f392adc05c8ead2250b77a7586ade6d77d5721d878d6b1
steps:
- deploy: deploy
  files:
    sluiceway.yaml: |
      stacks:
      - path: team
        name: dev
        tool: pulumi
        options:
          exactPlan: false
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
      lamp.revision.apply(lambda _: item("bulb", "CANARY-bulb-text"))
      desk.register_outputs({})
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":3},"PolicyPacks":{},"isPreview":true}}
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
                  "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
                  "version": "v3.229.0"
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ=="
                  }
              },
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::shelf:index:Item::bulb","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::shelf:index:Item::bulb","custom":true,"id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{"text":"CANARY-bulb-text"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::shelf:index:Item::bulb","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::shelf:index:Item::bulb","custom":true,"id":"bulb-1","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{"text":"CANARY-bulb-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-bulb-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"lamp-1","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":1,"text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":4},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

format: 2
scenario: component
description: A component and its item are rows, and the item's type is the last of its chain.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:96657f332ceb51700dd445dd692e7647cd154fd9807556ce8ccac827df0d7bf0
steps:
- preview: preview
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
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::team::team:index:Desk$shelf:index:Item::lamp","custom":true,"id":"","parent":"urn:pulumi:dev::team::team:index:Desk::desk","inputs":{"text":"CANARY-lamp-text"},"outputs":{"length":16,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"CANARY-lamp-text"},"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::team::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::team::team:index:Desk::desk","type":"team:index:Desk","old":null,"new":{"type":"team:index:Desk","urn":"urn:pulumi:dev::team::team:index:Desk::desk","id":"","parent":"urn:pulumi:dev::team::pulumi:pulumi:Stack::team-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":3},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/team
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/team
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
                      "salt": "v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ=="
                  }
              },
              "metadata": {}
          }
      }

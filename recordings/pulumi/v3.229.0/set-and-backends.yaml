format: 2
scenario: set-and-backends
description: Stack files that the values of `set` can't be added to, one in JSON that they can, and a destroy beside a stack that names the same backend or another one.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:ebe7d345798f60165fb13fde6cc2c357fdcf3cfdcbd842220a0587fca6a83056
scenario_digest: sha256:6708bb2f9df442f19738d1fdef5fdcc5
steps:
- preview: list
  files:
    files/Pulumi.circular.yaml: |
      encryptionsalt: none
      config: {a: &a [*a]}
    files/Pulumi.list-as-key.yaml: |
      encryptionsalt: none
      config: {[a]: 1}
    files/Pulumi.list.yaml: |
      encryptionsalt: none
      config: [a]
    files/Pulumi.repeated-key.yaml: |
      encryptionsalt: none
      config: {a: 1, a: 2}
    files/Pulumi.yaml: |
      name: files
      runtime: yaml
    json/Pulumi.dev.json: |-
      {"encryptionsalt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==", "config": null}
    json/Pulumi.json: |-
      {"name": "json", "runtime": "python"}
    json/__main__.py: |
      import pulumi
      pulumi.export('tag', pulumi.Config().get('tag'))
    living/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    living/Pulumi.yaml: |
      name: shop
      runtime: yaml
      backend: {url: 'file://../retired/state/'}
    retired/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    retired/Pulumi.yaml: |
      name: shop
      runtime: yaml
      backend: {url: 'file://./state?no_tmp_dir=true'}
      outputs: {zone: north}
    sluiceway.yaml: |
      stacks:
      - path: files
        name: list
        tool: pulumi
        set:
          tag: v1
      - path: files
        name: repeated-key
        tool: pulumi
        set:
          tag: v1
      - path: files
        name: list-as-key
        tool: pulumi
        set:
          tag: v1
      - path: files
        name: circular
        tool: pulumi
        set:
          tag: "needs\tJSON\n"
      - path: json
        name: dev
        tool: pulumi
        set:
          tag: v1
      - path: retired
        name: dev
        tool: pulumi
        destroy: true
      - path: living
        name: dev
        tool: pulumi
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.229.0
- preview: repeated-key
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
- preview: list-as-key
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/files
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &whoami |
      {
        "user": "root",
        "url": "file://<tmp>/state/backend"
      }
- preview: circular
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi whoami --json --non-interactive
    in: <root>/files
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *whoami
- preview: json
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.json>
    in: <root>/json
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "json:tag": {
          "value": "v1",
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/json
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
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.json> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/json
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "json:tag": "v1"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev",
                  "newState": {
                      "urn": "urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev",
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"json:tag":"v1"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev","id":"","parent":"","inputs":{},"outputs":{"tag":"v1"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "json:tag": "v1"
          },
          "resourcePlans": {
              "urn:pulumi:dev::json::pulumi:pulumi:Stack::json-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "json-dev",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "tag": "v1"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "tag": "v1"
                  },
                  "seed": "<seed>"
              }
          }
      }
- preview: same-backend
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/retired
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
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "zone": "north"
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/retired
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
- preview: other-backend
  files:
    living/Pulumi.yaml: |
      name: shop
      runtime: yaml
      backend: {url: 'file://~/state/'}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/retired
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/retired
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config

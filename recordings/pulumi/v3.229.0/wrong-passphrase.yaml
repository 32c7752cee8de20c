format: 2
scenario: wrong-passphrase
description: The passphrase is not the stack's.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:2fea2a2c524ed5383d1647f909ede3541507b4b1ed9b80e647d406cd8cad2c81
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
    exit: 1
    stderr: |
      error: getting stack configuration: get stack secrets manager: incorrect passphrase
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stderr: |
      error: incorrect passphrase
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
              "metadata": {}
          }
      }

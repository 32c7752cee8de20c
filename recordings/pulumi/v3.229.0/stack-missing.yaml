format: 2
scenario: stack-missing
description: The backend has no stack for the stack file.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:fd15943b356f5004cf5a2a09c75a6c2bc3a20465c37267a01783c0061c0633a0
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
    exit: 6
    stderr: &preview |
      error: no stack named 'dev' found
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *preview
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/shop
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: *preview

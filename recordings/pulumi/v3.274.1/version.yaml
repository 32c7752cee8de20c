format: 2
scenario: version
description: The tool says its version.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:b10647c4561641248ea7b2c2bcadefd24b423b49b96765d5af7a1e8f254a7c2d
steps:
- check_version: check_version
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
      v3.274.1

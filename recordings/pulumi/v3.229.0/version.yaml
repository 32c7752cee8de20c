format: 2
scenario: version
description: The tool says its version.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:c4583867982d93a1c8d5f7e8194200c97722a5dc3563c751774ff4813de1c518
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
      v3.229.0

description: >-
  Stack files that Pulumi can't use as they are. Without a key it gets a private copy, so that it writes none into the
  checkout. One that SOPS encrypted is refused.
example: pulumi-cases
repository: octo-org/shop
showInputs: true
steps:
  - write: lab/Pulumi.yaml
    text: |
      name: lab
      runtime: yaml
      resources:
        lamp:
          type: shelf:Item
          properties: {token: {fn::secret: CANARY-credentials-old}}
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - {write: lab/Pulumi.dev.yaml, text: "config: {'lab:region': north}\n"}
  - {edit: lab/Pulumi.yaml, old: credentials-old, new: credentials-new}
  - write: lab/Pulumi.sops.yaml
    text: |
      config:
        lab:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
  - {write: lab/Pulumi.not-in-backend.yaml, text: "config: {}\n"}
  - deploy: recorded
  - preview: recorded
    name: wrong-passphrase
    stack: lab:dev
    environment: {PULUMI_CONFIG_PASSPHRASE: another}

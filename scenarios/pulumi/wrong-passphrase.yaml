description: The passphrase is not the stack's.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - preview: recorded
    environment: {PULUMI_CONFIG_PASSPHRASE: another}

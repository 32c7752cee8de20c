description: The plan stops the program before anything is written.
example: pulumi-python
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=team]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=team]
  - edit: team/__main__.py
    old: '"CANARY-lamp-text"'
    new: '"CANARY-previewed" if pulumi.runtime.is_dry_run() else "CANARY-deployed"'
  - deploy: recorded

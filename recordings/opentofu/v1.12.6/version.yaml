format: 2
scenario: version
description: The tool says its version.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:265113250b2a142977c3afaf23678830da8f723fdca210f699622af313253e20
steps:
- check_version: check_version
  files:
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
        options:
          localState: true
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }

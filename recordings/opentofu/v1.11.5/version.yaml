format: 2
scenario: version
description: The tool says its version.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:1cc11a821a2216c5a9e95f707589b7df8180a1259158a9b3073276a85afb1d92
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
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }

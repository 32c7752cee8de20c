format: 2
scenario: version
description: The tool says its version.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:160a766344927063edc86f9f97452fbb44ffb336f38d4a9899aab6a8c665b352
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
        tool: terraform
        options:
          localState: true
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.15.5",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }

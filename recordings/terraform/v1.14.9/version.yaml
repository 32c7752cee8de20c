format: 2
scenario: version
description: The tool says its version.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.14.9}
digest: sha256:40e25cb6b4e910fc40a18dc8cc4006e11b7ceb484e554e9f7890796c6ac0adf4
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
        "terraform_version": "1.14.9",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }

format: 2
scenario: tool-diff
description: The tool's own plan, for a person. It hides what is marked.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:153894659143dec16a8593cea0aab4c68ff646ae2a2029c4e761ea13f41017e6
steps:
- diff: diff
  files:
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-welcome", pages = 2 }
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
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -refresh=false -lock-timeout=60s
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      OpenTofu used the selected providers to generate the following execution
      plan. Resource actions are indicated with the following symbols:
        ~ update in-place (current -> planned)

      OpenTofu will perform the following actions:

        # terraform_data.settings will be updated in-place
        ~ resource "terraform_data" "settings" {
              id     = "<id-1>"
            ~ input  = {
                ~ greeting = "CANARY-settings-greeting" -> "CANARY-settings-welcome"
                  # (1 unchanged attribute hidden)
              }
            ~ output = {
                - greeting = "CANARY-settings-greeting"
                - pages    = 2
              } -> (known after apply)
          }

      Plan: 0 to add, 1 to change, 0 to destroy.

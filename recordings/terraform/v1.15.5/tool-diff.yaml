format: 2
scenario: tool-diff
description: The tool's own plan, for a person. It hides what is marked.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:7d2c3c00baec2881a439f2bec8068b63478a2f4615e9362f99320cb6bfe5df00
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
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Initializing provider plugins found in the state...
      - terraform.io/builtin/terraform is built in to Terraform


      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -refresh=false -lock-timeout=60s
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Terraform used the selected providers to generate the following execution
      plan. Resource actions are indicated with the following symbols:
        ~ update in-place

      Terraform will perform the following actions:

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

format: 2
scenario: missing-variable
description: A variable has no value.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:419607217e8c5a1218a5349e5fe0eef2d7182a347fc5b98800c13bdfa897b33f
steps:
- preview: preview
  files:
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    shop/more.tf: |
      variable "region" { type = string }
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
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: No value for required variable","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"No value for required variable","detail":"The root module input variable \"region\" is not set, and has no default value. Use a -var or -var-file command line argument to provide a value for this variable.","range":{"filename":"more.tf","start":{"line":1,"column":1,"byte":0},"end":{"line":1,"column":18,"byte":17}},"snippet":{"context":null,"code":"variable \"region\" { type = string }","start_line":1,"highlight_start_offset":0,"highlight_end_offset":17,"values":[]}},"type":"diagnostic"}

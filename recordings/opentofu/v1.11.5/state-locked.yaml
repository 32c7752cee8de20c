format: 2
scenario: state-locked
description: Someone else's apply holds the lock. A preview waits a minute and fails, and so does a deploy.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.11.5}
digest: sha256:95214c4324e72fd2d1eaf1c38676044bb3362f07d4132a8707d9ac4eea8ba522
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
      resource "terraform_data" "slow" {
        provisioner "local-exec" { command = "echo working; exec sleep 600" }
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
    stdout: &version |
      {
        "terraform_version": "1.11.5",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock-timeout=60s -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.11.5","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.11.5","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Acquiring state lock. This may take a few moments...","@module":"tofu.ui","@timestamp":"<time>","type":"state_lock_acquire"}
      {"@level":"error","@message":"Error: Error acquiring the state lock","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Error acquiring the state lock","detail":"Error message: resource temporarily unavailable\nLock Info:\n  ID:        <id-1>\n  Path:      terraform.tfstate\n  Operation: OperationTypeApply\n  Who:       <who>\n  Version:   1.11.5\n  Created:   <time>\n  Info:      \n\n\nOpenTofu acquires a state lock to protect the state from being written\nby multiple users at the same time. Please resolve the issue above and try\nagain. For most commands, you can disable locking with the \"-lock=false\"\nflag, but this is not recommended."},"type":"diagnostic"}
- deploy: deploy
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock-timeout=60s -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan

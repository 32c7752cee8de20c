format: 2
scenario: state-locked
description: Someone else's apply holds the lock. A preview waits a minute and fails, and so does a deploy.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.14.9}
digest: sha256:382833dd964cdc7922303880b8523ae1355ed46720dc8be44e0f02b1ce13f38b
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
        tool: terraform
        options:
          localState: true
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.14.9",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing the backend...
      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to Terraform

      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock-timeout=60s -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.14.9","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.14.9","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Acquiring state lock. This may take a few moments...","@module":"terraform.ui","@timestamp":"<time>","type":"state_lock_acquire"}
      {"@level":"error","@message":"Error: Error acquiring the state lock","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Error acquiring the state lock","detail":"Error message: resource temporarily unavailable\nLock Info:\n  ID:        <id-1>\n  Path:      terraform.tfstate\n  Operation: OperationTypeApply\n  Who:       <who>\n  Version:   1.14.9\n  Created:   <time>\n  Info:      \n\n\nTerraform acquires a state lock to protect the state from being written\nby multiple users at the same time. Please resolve the issue above and try\nagain. For most commands, you can disable locking with the \"-lock=false\"\nflag, but this is not recommended."},"type":"diagnostic"}
- deploy: deploy
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: terraform init -input=false -no-color
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock-timeout=60s -out=<plan>
    in: <root>/shop
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan

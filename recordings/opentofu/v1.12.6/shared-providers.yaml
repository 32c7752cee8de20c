format: 2
scenario: shared-providers
description: Which providers are linked from the checkout or from an earlier stack, when init gets a plugin cache of its own, and how its edits of a lock file are undone. The stacks run in the order of their names. The providers are not programs, so each plan that needs one fails.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:f6a13f8ef37c4e901338fe44213551a05425c943010f120c6ef11efeeb45a919
scenario_digest: sha256:855b9caf356c23f5a618c57bb1f4114f
steps:
- preview: preview
  files:
    a-in-checkout/.terraform.lock.hcl: |
      provider "example.test/acme/box" {
        version = "1.0.0"
        hashes = [
          "h1:VZysdgow/Dhi4FIwx6Vnjld2ssp9E/FEc2mFN84m1yE=",
          "zh:0000000000000000000000000000000000000000000000000000000000000000",
        ]
      }
    a-in-checkout/.terraform/modules/modules.json: |-
      {"Modules": [{"Key": "", "Source": "", "Dir": "."}, {"Key": 1, "Dir": "."}, {"Key": "a", "Dir": 1}]}
    a-in-checkout/.terraform/providers/example.test/acme/box/1.0.0/linux_amd64.lock: |-
      no package
    a-in-checkout/.terraform/providers/example.test/acme/box/1.0.0/linux_amd64/terraform-provider-box: |-
      first
    a-in-checkout/.terraform/providers/example.test/acme/box/2.0.0/linux_amd64/terraform-provider-box: |-
      second
    a-in-checkout/.terraform/providers/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate: |-
      crate
    a-in-checkout/main.tf: |
      terraform {
        required_providers {
          box = { source = "example.test/acme/box" }
        }
      }
    b-no-checksums/.terraform.lock.hcl: |-
      provider "example.test/acme/box" { version = "1.0.0" }
    b-no-checksums/main.tf: |
      terraform {
        required_providers {
          box = { source = "example.test/acme/box" }
        }
      }
    c-other-version/.terraform.lock.hcl: |
      provider "example.test/acme/box" {
        version = "2.0.0"
        hashes  = ["h1:VZysdgow/Dhi4FIwx6Vnjld2ssp9E/FEc2mFN84m1yE=", "h1:ZnHEZMNC0l3+k3OkdF7U936MGBn1OOnSbRjFumjXCUg="]
      }
    c-other-version/main.tf: |
      terraform {
        required_providers {
          box = { source = "example.test/acme/box" }
        }
      }
    common.lock.hcl: |-
      # original
    d-other-provider/.terraform.lock.hcl: |
      provider "example.test/acme/crate" {
        version = "1.0.0"
        hashes  = ["h1:h8LFLACbKtZIXP7VrlnbmJuAs/GRTjYNlpYPwSRb59s="]
      }
    d-other-provider/.terraform/providers/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate: |-
      crate
    d-other-provider/main.tf: |
      terraform {
        required_providers {
          crate = { source = "example.test/acme/crate" }
        }
      }
    e-no-lock-file/main.tf: |
      terraform {
        required_providers {
          crate = { source = "example.test/acme/crate" }
        }
      }
    f-partly-locked/.terraform.lock.hcl: |
      provider "example.test/acme/crate" {
        version = "1.0.0"
        hashes  = ["h1:h8LFLACbKtZIXP7VrlnbmJuAs/GRTjYNlpYPwSRb59s="]
      }
    f-partly-locked/main.tf: |
      terraform {
        required_providers {
          box = { source = "example.test/acme/box" }
        }
      }
    g-after-killed-run/.terraform.lock.hcl: |-
      # completed
    g-after-killed-run/.terraform/sluiceway-lock-file.json: |-
      {"original": "# original", "link": "../common.lock.hcl", "completed": "# completed"}
    g-after-killed-run/main.tf: |
      terraform {
        required_providers {
          crate = { source = "example.test/acme/crate" }
        }
      }
    h-edited-since-killed-run/.terraform.lock.hcl: |-
      # edited by the user
    h-edited-since-killed-run/.terraform/sluiceway-lock-file.json: |-
      {"original": "# original", "link": "", "completed": "# completed"}
    h-edited-since-killed-run/main.tf: |-
      # No provider.
    mirror/example.test/acme/box/1.0.0/linux_amd64/terraform-provider-box: |-
      first
    mirror/example.test/acme/box/2.0.0/linux_amd64/terraform-provider-box: |-
      second
    mirror/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate: |-
      crate
    sluiceway.yaml: |
      stacks:
      - path: a-in-checkout
        name: first
        tool: opentofu
      - path: a-in-checkout
        name: second
        tool: opentofu
        options:
          workspace: second
      - path: b-no-checksums
        name: first
        tool: opentofu
      - path: b-no-checksums
        name: second
        tool: opentofu
        options:
          workspace: second
      - path: c-other-version
        tool: opentofu
      - path: d-other-provider
        tool: opentofu
      - path: e-no-lock-file
        tool: opentofu
      - path: f-partly-locked
        tool: opentofu
      - path: g-after-killed-run
        tool: opentofu
      - path: h-edited-since-killed-run
        tool: opentofu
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
    in: <root>/a-in-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - Reusing previous version of example.test/acme/box from the dependency lock file
      - Using previously-installed example.test/acme/box v1.0.0

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/a-in-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: failed to read provider configuration schema for example.test/acme/box: failed to instantiate provider \"example.test/acme/box\" to obtain schema: fork/exec <data>/providers/example.test/acme/box/1.0.0/linux_amd64/terraform-provider-box: permission denied","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"failed to read provider configuration schema for example.test/acme/box: failed to instantiate provider \"example.test/acme/box\" to obtain schema: fork/exec <data>/providers/example.test/acme/box/1.0.0/linux_amd64/terraform-provider-box: permission denied","detail":""},"type":"diagnostic"}
  - run: tofu init -input=false -no-color
    in: <root>/a-in-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: second}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/a-in-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: second}
    exit: 1
    stdout: *plan
  - run: tofu init -input=false -no-color
    in: <root>/b-no-checksums
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Reusing previous version of example.test/acme/box from the dependency lock file
      - Installing example.test/acme/box v1.0.0 to the shared cache directory...
      - Installed example.test/acme/box v1.0.0 (unauthenticated)
      - Using example.test/acme/box v1.0.0 from the shared cache directory

      OpenTofu has made some changes to the provider dependency selections recorded
      in the .terraform.lock.hcl file. Review those changes and commit them to your
      version control system if they represent changes you intended to make.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/box

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
    wrote:
      <data>/providers/example.test/acme/box/1.0.0/linux_amd64/: ''
      <root>/b-no-checksums/.terraform.lock.hcl: |
        # This file is maintained automatically by "tofu init".
        # Manual edits may be lost in future updates.

        provider "example.test/acme/box" {
          version = "1.0.0"
          hashes = [
            "h1:VZysdgow/Dhi4FIwx6Vnjld2ssp9E/FEc2mFN84m1yE=",
          ]
        }
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/b-no-checksums
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan
  - run: tofu init -input=false -no-color
    in: <root>/b-no-checksums
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: second}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/b-no-checksums
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: second}
    exit: 1
    stdout: *plan
  - run: tofu init -input=false -no-color
    in: <root>/c-other-version
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Reusing previous version of example.test/acme/box from the dependency lock file
      - Installing example.test/acme/box v2.0.0...
      - Installed example.test/acme/box v2.0.0 (unauthenticated)

      OpenTofu has been successfully initialized!
    wrote:
      <data>/providers/example.test/acme/box/2.0.0/linux_amd64/: ''
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/c-other-version
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: failed to read provider configuration schema for example.test/acme/box: failed to instantiate provider \"example.test/acme/box\" to obtain schema: fork/exec <data>/providers/example.test/acme/box/2.0.0/linux_amd64/terraform-provider-box: permission denied","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"failed to read provider configuration schema for example.test/acme/box: failed to instantiate provider \"example.test/acme/box\" to obtain schema: fork/exec <data>/providers/example.test/acme/box/2.0.0/linux_amd64/terraform-provider-box: permission denied","detail":""},"type":"diagnostic"}
  - run: tofu init -input=false -no-color
    in: <root>/d-other-provider
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Reusing previous version of example.test/acme/crate from the dependency lock file
      - Using previously-installed example.test/acme/crate v1.0.0

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/d-other-provider
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &plan-3 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"error","@message":"Error: failed to read provider configuration schema for example.test/acme/crate: failed to instantiate provider \"example.test/acme/crate\" to obtain schema: fork/exec <data>/providers/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate: permission denied","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"failed to read provider configuration schema for example.test/acme/crate: failed to instantiate provider \"example.test/acme/crate\" to obtain schema: fork/exec <data>/providers/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate: permission denied","detail":""},"type":"diagnostic"}
  - run: tofu init -input=false -no-color
    in: <root>/e-no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

      Initializing the backend...

      Initializing provider plugins...
      - Finding latest version of example.test/acme/crate...
      - Installing example.test/acme/crate v1.0.0 to the shared cache directory...
      - Installed example.test/acme/crate v1.0.0 (unauthenticated)
      - Using example.test/acme/crate v1.0.0 from the shared cache directory

      OpenTofu has created a lock file .terraform.lock.hcl to record the provider
      selections it made above. Include this file in your version control repository
      so that OpenTofu can guarantee to make the same selections by default when
      you run "tofu init" in the future.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/crate

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
    wrote:
      <data>/providers/example.test/acme/crate/1.0.0/linux_amd64/: ''
      <root>/e-no-lock-file/.terraform.lock.hcl: &file |
        # This file is maintained automatically by "tofu init".
        # Manual edits may be lost in future updates.

        provider "example.test/acme/crate" {
          version = "1.0.0"
          hashes = [
            "h1:h8LFLACbKtZIXP7VrlnbmJuAs/GRTjYNlpYPwSRb59s=",
          ]
        }
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/e-no-lock-file
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan-3
  - run: tofu init -input=false -no-color
    in: <root>/f-partly-locked
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...
      - Finding latest version of example.test/acme/box...
      - Installing example.test/acme/box v2.0.0 to the shared cache directory...
      - Installed example.test/acme/box v2.0.0 (unauthenticated)
      - Using example.test/acme/box v2.0.0 from the shared cache directory

      OpenTofu has made some changes to the provider dependency selections recorded
      in the .terraform.lock.hcl file. Review those changes and commit them to your
      version control system if they represent changes you intended to make.


      Warning: Incomplete lock file information for providers

      Due to your customized provider installation methods, OpenTofu was forced to
      calculate lock file checksums locally for the following providers:
        - example.test/acme/box

      The current .terraform.lock.hcl file only includes checksums for linux_amd64,
      so OpenTofu running on another platform will fail to install these providers.

      To calculate additional checksums for another platform, run:
        tofu providers lock -platform=linux_amd64
      (where linux_amd64 is the platform to generate)

      OpenTofu has been successfully initialized!
    wrote:
      <data>/providers/example.test/acme/box/2.0.0/linux_amd64/: ''
      <root>/f-partly-locked/.terraform.lock.hcl: |
        # This file is maintained automatically by "tofu init".
        # Manual edits may be lost in future updates.

        provider "example.test/acme/box" {
          version = "2.0.0"
          hashes = [
            "h1:ZnHEZMNC0l3+k3OkdF7U936MGBn1OOnSbRjFumjXCUg=",
          ]
        }
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/f-partly-locked
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan-2
  - run: tofu init -input=false -no-color
    in: <root>/g-after-killed-run
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
    wrote:
      <data>/providers/example.test/acme/crate/1.0.0/linux_amd64/: ''
      <root>/g-after-killed-run/.terraform.lock.hcl: *file
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/g-after-killed-run
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *plan-3
  - run: tofu init -input=false -no-color
    in: <root>/h-edited-since-killed-run
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/h-edited-since-killed-run
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}

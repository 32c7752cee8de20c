format: 2
scenario: remote-backends
description: Which settings of remote backends tell two states apart, and which ones a partial backend lacks. Stacks with the same letter share a state. The job gives init two flags that exclude each other, so that it ends before it opens a backend.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:7a4c7544148a6815433613fe82c4c10b2bf0e97ac66b9163b4ed5311ec3c1e32
scenario_digest: sha256:d6d581aacbd75220ab151b5196532a2b
steps:
- preview: preview
  files:
    azurerm/main.tf: |
      terraform {
        backend "azurerm" {}
      }
    choice/first/main.tf: |
      variable "key" {}
      terraform {
        backend "consul" { path = var.key == "a" ? "first" : "second" }
      }
    choice/second/main.tf: |
      variable "key" {}
      terraform {
        backend "consul" { path = var.key == "a" ? "first" : "second" }
      }
    cloud-json/main.tf.json: |-
      {"terraform": {"cloud": {"organization": "acme", "workspaces": {"name": "b"}}}}
    cloud-partial/main.tf: |
      terraform {
        cloud {}
      }
    cloud-project/main.tf: |
      terraform {
        cloud {
          organization = "acme"
          workspaces {
            tags    = ["a"]
            project = "other"
          }
        }
      }
    cloud-tags/main.tf: |
      terraform {
        cloud {
          organization = "acme"
          workspaces { tags = ["b"] }
        }
      }
    cloud/main.tf: |
      terraform {
        cloud {
          organization = "acme"
          workspaces { tags = ["a"] }
        }
      }
    deepest/main.tf: |
      terraform {
        backend "s3" {
          bucket = "states"
          key    = local.r1
        }
      }
      locals {
        r1 = local.r2
        r2 = "${local.r3}"
        r3 = local.r4
        r4 = local.r5
        r5 = local.r6
        r6 = local.r7
        r7 = local.r8
        r8 = "a"
      }
    http/main.tf: |
      terraform {
        backend "http" {}
      }
    json/backend_override.tf.json: |-
      {"terraform": {"backend": {"s3": {"bucket": "states", "key": "${var.key}"}}}}
    json/main.tf.json: |
      {"terraform": {"backend": {"s3": {"bucket": "states", "key": "${var.key}"}}}, "variable": {"key": {"default": "other"}}}
    json/other.tf: |
      # A later block wins, so this one does not count.
      terraform {
        backend "s3" { key = "other" }
      }
    oci/main.tf: |
      terraform {
        backend "oci" {}
      }
    path/first/main.tf: |
      terraform {
        backend "gcs" { bucket = "states-${path.module}" }
      }
    path/second/main.tf: |
      terraform {
        backend "gcs" { bucket = "states-${path.module}" }
      }
    s3/main.tf: |
      terraform {
        backend "s3" {}
      }
    sluiceway.yaml: |
      stacks:
      - path: s3
        name: a-first
        tool: opentofu
        options:
          backendConfig:
            bucket: states
            key: a
            region: north
      - path: s3
        name: a-second
        tool: opentofu
        options:
          backendConfig:
            bucket: states
            key: a
            region: south
      - path: deepest
        name: a-eight-references
        tool: opentofu
      - path: json
        name: a-from-the-job
        tool: opentofu
      - path: too-deep
        name: own-nine-references
        tool: opentofu
      - path: s3
        name: partial
        tool: opentofu
      - path: azurerm
        name: partial
        tool: opentofu
      - path: oci
        name: partial
        tool: opentofu
      - path: cloud-partial
        name: partial
        tool: opentofu
      - path: cloud
        name: own-default
        tool: opentofu
      - path: cloud-tags
        name: own-default
        tool: opentofu
      - path: cloud-project
        name: own-default
        tool: opentofu
      - path: cloud
        name: b-first
        tool: opentofu
        options:
          workspace: b
      - path: cloud-tags
        name: b-second
        tool: opentofu
        options:
          workspace: b
      - path: cloud-json
        name: own-name
        tool: opentofu
        options:
          workspace: b
      - path: http
        name: c-first
        tool: opentofu
      - path: http
        name: c-second
        tool: opentofu
      - path: unset
        name: own-first
        tool: opentofu
      - path: unset
        name: own-second
        tool: opentofu
      - path: path/first
        name: own
        tool: opentofu
      - path: path/second
        name: own
        tool: opentofu
      - path: choice/first
        name: d
        tool: opentofu
      - path: choice/second
        name: d
        tool: opentofu
    too-deep/main.tf: |
      terraform {
        backend "s3" {
          bucket = "states"
          key    = local.r1
        }
      }
      locals {
        r1 = local.r2
        r2 = "${local.r3}"
        r3 = local.r4
        r4 = local.r5
        r5 = local.r6
        r6 = local.r7
        r7 = local.r8
        r8 = local.r9
        r9 = "a"
      }
    unset/main.tf: |
      variable "prefix" {}
      terraform {
        backend "gcs" { bucket = "states-${var.prefix}" }
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/azurerm
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: &init |
      Usage: tofu [global options] init [options]

        Initialize a new or existing OpenTofu working directory by creating
        initial files, loading any remote state, downloading modules, etc.

        This is the first command that should be run for any new or existing
        OpenTofu configuration per machine. This sets up all the local data
        necessary to run OpenTofu that is typically not committed to version
        control.

        This command is always safe to run multiple times. Though subsequent runs
        may give errors, this command will never delete your configuration or
        state. Even so, if you have important information, please back it up prior
        to running this command, just in case.

      Options:

        -backend=false          Disable backend or cloud backend initialization
                                for this configuration and use what was previously
                                initialized instead.

                                aliases: -cloud=false

        -backend-config=path    Configuration to be merged with what is in the
                                configuration file's 'backend' block. This can be
                                either a path to an HCL file with key/value
                                assignments (same format as terraform.tfvars) or a
                                'key=value' format, and can be specified multiple
                                times. The backend type must be in the configuration
                                itself.

        -compact-warnings       If OpenTofu produces any warnings that are not
                                accompanied by errors, show them in a more compact
                                form that includes only the summary messages.

        -consolidate-warnings   If OpenTofu produces any warnings, no consolidation
                                will be performed. All locations, for all warnings
                                will be listed. Enabled by default.

        -consolidate-errors     If OpenTofu produces any errors, no consolidation
                                will be performed. All locations, for all errors
                                will be listed. Disabled by default

        -force-copy             Suppress prompts about copying state data when
                                initializing a new state backend. This is
                                equivalent to providing a "yes" to all confirmation
                                prompts.

        -from-module=SOURCE     Copy the contents of the given module into the target
                                directory before initialization.

        -get=false              Disable downloading modules for this configuration.

        -input=false            Disable interactive prompts. Note that some actions may
                                require interactive prompts and will error if input is
                                disabled.

        -lock=false             Don't hold a state lock during backend migration.
                                This is dangerous if others might concurrently run
                                commands against the same workspace.

        -lock-timeout=0s        Duration to retry a state lock.

        -no-color               If specified, output won't contain any color.

        -plugin-dir             Directory containing plugin binaries. This overrides all
                                default search paths for plugins, and prevents the
                                automatic installation of plugins. This flag can be used
                                multiple times.

        -reconfigure            Reconfigure a backend, ignoring any saved
                                configuration.

        -migrate-state          Reconfigure a backend, and attempt to migrate any
                                existing state.

        -upgrade                Install the latest module and provider versions
                                allowed within configured constraints, overriding the
                                default behavior of selecting exactly the version
                                recorded in the dependency lockfile.

        -lockfile=MODE          Set a dependency lockfile mode.
                                Currently only "readonly" is valid.

        -ignore-remote-version  A rare option used for cloud backend and the remote backend
                                only. Set this to ignore checking that the local and remote
                                OpenTofu versions use compatible state representations, making
                                an operation proceed even when there is a potential mismatch.
                                See the documentation on configuring OpenTofu with
                                cloud backend for more information.

        -test-directory=path    Set the OpenTofu test directory, defaults to "tests". When set, the
                                test command will search for test files in the current directory and
                                in the one specified by the flag.

        -json                   Produce output in a machine-readable JSON format, 
                                suitable for use in text editor integrations and other 
                                automated systems. Always disables color.

        -json-into=out.json     Produce the same output as -json, but sent directly
                                to the given file. This allows automation to preserve
                                the original human-readable output streams, while
                                capturing more detailed logs for machine analysis.

        -var 'foo=bar'          Set a value for one of the input variables in the root
                                module of the configuration. Use this option more than
                                once to set more than one variable.

        -var-file=filename      Load variable values from the given file, in addition
                                to the default files terraform.tfvars and *.auto.tfvars.
                                Use this option more than once to include more than one
                                variables file.
    stderr: &init-2 |2+

      Error: Wrong combination of options

      The -migrate-state and -reconfigure options are mutually-exclusive

  - run: tofu init -input=false -no-color
    in: <root>/cloud-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1', TF_WORKSPACE: b}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/cloud-partial
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/cloud-project
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/cloud-tags
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/cloud
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/oci
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/path/first
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/path/second
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/s3
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/too-deep
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/unset
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
  - run: tofu init -input=false -no-color
    in: <root>/unset
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
- preview: setting-from-the-job
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/s3
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2
- preview: missing-file
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/s3
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: *init
    stderr: *init-2

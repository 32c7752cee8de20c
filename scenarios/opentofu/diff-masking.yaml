description: >-
  The tool's diff prints a string of many lines, with secrets that colours or YAML's folding have taken apart. The word
  `hide` must not be in the diff. Other stacks fail before the tool can print one. A stack without a state has no key, but
  its hash covers the output that it reads, and a job that has a key accepts such a hash.
example: opentofu-basic
repository: octo-org/shop
values: true
stacks:
  - {path: lines, tool: <tool>, options: {localState: true}, set: {secrets: {env: SECRETS, secret: true}}}
  - {path: destroyed, tool: <tool>, options: {localState: true}, destroy: true}
  - {path: not-initialised, tool: <tool>, options: {localState: true}}
  - {path: unset, tool: <tool>, options: {localState: true}, set: {tag: {env: UNSET}}}
steps:
  - write: lines/main.tf
    text: |
      variable "secrets" { sensitive = true }
      output "word" {
        value     = "lamp"
        sensitive = true
      }
      resource "terraform_data" "lines" {
        input = join("\n", [
          "colour around \u001b[32mhide-whole\u001b[0m stays",
          "colour inside hide-\u001b[7mwh\u001b[0mole stays",
          "colour inside, after a shorter secret hide-whole-and-\u001b[7mhide\u001b[0m-more stays",
          "only colours set a word apart, after hide-\u001b[7mwhole: \u001b[31mold\u001b[32mlamp\u001b[0mnew stays",
          "colour without a secret \u001b[32mstays\u001b[0m",
          "folded after column 80 ................................... hide-first",
          "not folded in column 80 ................................. not-folded",
          "  ",
          "hide-last not-folded because-absent are two secrets",
        ])
      }
  - {write: destroyed/main.tf, text: ''}
  - {write: not-initialised/main.tf, text: 'module "missing" { source = "./missing" }'}
  - {write: unset/main.tf, text: 'variable "tag" {}'}
  - diff: recorded
    environment:
      SECRETS: |
        hide-whole
        hide-whole-and-hide-more
        hide-first hide-last
        not-folded because-absent

  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: source, tool: opentofu, envFile: job.env, options: {localState: true}}
        - {path: reader, tool: opentofu, options: {localState: true}, set: {host: {stack: source, output: host}}}
  - {write: job.env, text: ''}
  - {write: source/main.tf, text: 'output "host" { value = "db" }'}
  - write: reader/main.tf
    text: |
      variable "host" {}
      resource "terraform_data" "host" { input = "${var.host} with q7z" }
  - deploy: recorded
    stack: source
    hash: "1f18c5bbf4d778fc"  # of a preview without the key
    environment: {SLUICEWAY_SEAL_KEY: CANARY-credentials-0123456789abcdefghij}
  # A secret that is too short for the log's masker is still hidden in the reader's values.
  - write: source/pin.tf
    text: |
      output "pin" {
        value     = " q7z "
        sensitive = true
      }
  - {deploy: arranged, stack: source}
  - {preview: recorded, stack: reader}
  # A string that is removed may have moved into the stack's env file.
  - {write: source/removed.tf, text: 'resource "terraform_data" "a" { input = { kept = 1, removed = "hide-removed" } }'}
  - remove: source/pin.tf
  - {deploy: arranged, stack: source}
  - {edit: source/removed.tf, old: ', removed = "hide-removed"', new: ''}
  - {preview: recorded, name: env-file, stack: source}

description: >-
  Rare inputs of an approval, and an error without a location. Each stack is a case. A hash changes if a file that says
  "counts" is overlooked.
example: opentofu-shelf
repository: octo-org/shop
git: true
stacks:
  - {path: provisioner, tool: <tool>, options: &local {localState: true}}
  # Its state has the same name as a file that the stack above reads.
  - {path: other-state, tool: <tool>, options: {backendConfig: {path: settings.json}}}
  - {path: parent/named-twice, tool: <tool>, options: *local}
  - {path: own-checkout, tool: <tool>, options: *local}
  - {path: all-stated, tool: <tool>, options: *local, set: {tags: {value: {unset: null}}}}
  - {path: unlocated-error, tool: <tool>, options: *local}
steps:
  - remove: shop
  - {write: .gitignore, text: "*untracked*\n.terraform*\n*.tfstate*\n"}
  - {write: other-state/main.tf, text: &backend "terraform {\n  backend \"local\" {}\n}\n"}
  - {write: provisioner/backend.tf, text: *backend}

  # No changed object uses the provider, but with a provisioner its settings count. They may name any tracked file.
  - write: provisioner/providers.tf
    text: &providers |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
  - write: provisioner/main.tf
    text: |
      provider "shelf" { dir = fileexists(lower("A")) ? "" : null }
      resource "terraform_data" "db" {
        provisioner "local-exec" {
          command = "cat settings.json"
          environment = {
            unknown_directory = fileexists("${lower(".")}/untracked-${lower("A")}.txt")
            unknown_end       = fileexists("pla${lower("N")}")
          }
        }
      }
  - {write: provisioner/settings.json, text: counts}
  - {write: provisioner/untracked-a.txt, text: counts}
  - {write: provisioner/planets-untracked.txt, text: counts}

  # As a word of a command, the parent directory is not covered. As the whole value of a variable, it is.
  - write: parent/named-twice/main.tf
    text: |
      variable "parent" { default = ".." }
      resource "terraform_data" "db" {
        provisioner "local-exec" { command = "cd .." }
      }
  - {write: parent/notes.txt, text: counts}

  # Outside the checkout, a relative path to a file counts, but no directory and no program of the machine. Nor does a cache.
  - write: own-checkout/main.tf
    text: |
      resource "terraform_data" "db" {
        provisioner "local-exec" { command = "/bin/sh ../outside.sh ../outside/ __pycache__/" }
      }
  - {write: own-checkout/.git/HEAD, text: "ref: refs/heads/main\n"}
  - {write: own-checkout/__pycache__/notes.txt, text: left out}
  - {write: outside.sh, text: counts}
  - {write: outside/notes.txt, text: left out}

  # A planned value is the bare name of a directory. The output reads an attribute that the refresh leaves as it is.
  - {write: all-stated/providers.tf, text: *providers}
  - write: all-stated/main.tf
    text: |
      variable "tags" { default = {} }
      resource "shelf_item" "drifted" { name = "drifted" }
  - {write: all-stated/assets/notes.txt, text: counts}

  # The error about an object that has left the code has no address. It could be about the import, so it is cut.
  - {write: unlocated-error/providers.tf, text: *providers}
  - {write: unlocated-error/main.tf, text: 'resource "shelf_item" "jammed" { name = "jammed" }'}
  - {deploy: arranged, stack: unlocated-error}
  - {deploy: arranged, stack: all-stated}
  - outside: [shelf, jam, jammed]
  - outside: [shelf, set, drifted, '{"size": 2}']
  - write: all-stated/new.tf
    text: |
      resource "terraform_data" "db" { input = "assets" }
      output "id" { value = shelf_item.drifted.id }
  - write: unlocated-error/main.tf
    text: |
      variable "secret" {
        sensitive = true
        default   = "CANARY-credentials-variable"
      }
      resource "terraform_data" "none" { for_each = {} }
      import {
        for_each = {}
        to       = terraform_data.none[each.key]
        id       = upper(var.secret)
      }
  - {preview: recorded, environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}}

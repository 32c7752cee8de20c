format: 2
scenario: reads
description: The files that a unit reads outside its directory, as its paths and functions tell. Each file's name says which case it is. Every unit depends on one that does not exist, so that its preview ends before Terragrunt evaluates it.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:25802df016a996cb29b89ebd2fef03738e857b6f7d44b3d32fa2f770226b9b01
scenario_digest: sha256:3fd6f5d28adabdf2fd2194715fbb358e
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    cases/functions/terragrunt.hcl: |
      include "root" { path = find_in_parent_folders("root.hcl") }
      include "common" { path = "../../shared/common.hcl" }
      locals {
        inside    = file("inside.txt")
        outside   = file("/absent/outside.txt")
        marked    = mark_as_read("../../data/marked.txt")
        directory = fileset("../../data/directory", "*")
        config    = read_terragrunt_config("../../data/absent-config.hcl", {})
        included  = file("../../data/${include.common.locals.name}.txt")
        choice    = file("../../data/choice-${include.common.locals.pick}.txt")
        template  = <<-END
          ${jsonencode({ a = { b = file("../../data/in-braces.txt") } })} file("../../data/only-text.txt")
          %{ if fileexists("../../data/in-directive.txt") }${file(
            "../../data/after-line-break.txt"
          )}%{ endif }
        END
        paths = [
          file("${dirname(find_in_parent_folders("root.hcl"))}/data/dirname.txt"),
          file("../../data/basename-${basename(get_terragrunt_dir())}.txt"),
          file("${get_repo_root()}/data/repo-root.txt"),
          file("${get_path_to_repo_root()}/data/to-repo-root.txt"),
          file("../../data/from-repo-root/${get_path_from_repo_root()}.txt"),
          file("${get_parent_terragrunt_dir("common")}/parent-by-label.txt"),
          file("${get_parent_terragrunt_dir()}/parent-of-first-include.txt"),
          file("../../data/to-include/${path_relative_to_include("root")}.txt"),
          file("${path_relative_from_include("common")}/from-include.txt"),
          file(find_in_parent_folders("data/found-in-parent.txt", "unused-fallback.txt")),
          file(find_in_parent_folders("absent.txt", "../../data/fallback.txt")),
          file(find_in_parent_folders("no-fallback.txt")),
          file(find_in_parent_folders("../data/../not-normalised.txt")),
        ]
        partly_unknown = [
          file(find_in_parent_folders("${get_env("A")}.unknown-name")),
          file("${get_env("A")}/unknown-start.txt"),
          file("../../data/first/${get_env("A")}/second/${get_env("B")}.middle.${get_env("C")}.end"),
          file("${dirname("../../data/${get_env("A")}")}/unknown-dirname.txt"),
          file("${dirname("../../data/${get_env("A")}/known")}/known-dirname.txt"),
          file("${dirname()}/${basename()}/no-arguments.txt"),
        ]
      }
    cases/hooks-and-arguments/terragrunt.hcl: |
      include { path = "../../shared/common.hcl" }
      locals {
        command = run_cmd("sh", "../../scripts/command.sh")
        words   = ["sh", "../../scripts/no-list.sh"]
        name    = file("../../data/unlabelled-${include.locals.name}.txt")
      }
      terraform {
        source = "../../modules//part?ref=a?b"
        before_hook "in-a-line" { execute = ["sh", "-c", "cd ${get_env("A")}; ../../scripts/before.sh absent.sh"] }
        after_hook "from-the-module" { execute = ["../../scripts/after.sh", "../beside-module.sh"] }
        after_hook "no-list" { execute = local.words }
        extra_arguments "files" {
          arguments          = ["-var-file=../../data/flag.json", "../../data/word.tfvars", "../../data/no-file"]
          required_var_files = ["../../data/required.json"]
          optional_var_files = ["../../data/optional.json"]
        }
        extra_arguments "none" {}
      }
    cases/sources/main.tf: |-
      module "a" { source = "../../modules/part" }
    cases/sources/terragrunt.hcl: |
      include "root" { path = find_in_parent_folders("root.hcl") }
      dependencies { paths = ["../absent"] }
      terraform {
        source = get_env("A") == "" ? "git::https://example.test/remote" : get_env("B") == "" ? "../../not-written-yet" : get_env("C") == "" ? "../../versions/${get_env("C")}" : "../../modules/caller"
      }
    cases/whole-repo/terragrunt.hcl: |
      locals { all = fileset("../..", "**") }
      dependencies { paths = ["../../../outside-the-repo"] }
    data/directory/file.txt: ''
    data/found-in-parent.txt: ''
    live/app/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      dependency "database" {
        config_path  = "../database"
        mock_outputs = { id = "mock-id" }
      }

      inputs = {
        name   = "app"
        parent = dependency.database.outputs.id
      }
    live/database/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      dependency "network" {
        config_path  = "../network"
        mock_outputs = { id = "mock-id" }
      }

      inputs = {
        name   = "database"
        parent = dependency.network.outputs.id
      }
    live/network/terragrunt.hcl: |
      include "root" {
        path = find_in_parent_folders("root.hcl")
      }

      inputs = { name = "network" }
    modules/beside-module.sh: ''
    modules/called-by-module/main.tf: ''
    modules/caller/main.tf: |-
      module "a" { source = "../called-by-module" }
    modules/part/main.tf: |
      variable "team" { type = string }
      variable "name" { type = string }
      variable "parent" { default = "none" }

      resource "terraform_data" "part" {
        input = "${var.team}: ${var.name} in ${var.parent}"
      }

      output "id" { value = "${var.name}-1" }
    root.hcl: |
      terraform {
        source = "${get_parent_terragrunt_dir()}/modules//part"
      }

      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_parent_terragrunt_dir()}/states/${basename(get_terragrunt_dir())}.tfstate" }
      }

      inputs = { team = "shop" }
    scripts/after.sh: ''
    scripts/before.sh: ''
    scripts/command.sh: ''
    scripts/no-list.sh: ''
    shared/beside-include.sh: ''
    shared/common.hcl: |
      locals {
        name = "included-local"
        pick = get_env("A") == "" ? "first" : get_env("B") == "" ? "second" : "third"
        own  = file("../from-unit-or-file.txt")
        here = file("${get_parent_terragrunt_dir()}/own-directory.txt")
      }
      terraform {
        error_hook "beside-the-file" { execute = ["beside-include.sh"] }
      }
      dependencies { paths = ["../absent"] }
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: terragrunt
  commands:
  - run: terragrunt --version
    stdout: |
      terragrunt version latest

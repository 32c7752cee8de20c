format: 2
scenario: reads
description: The files that a unit reads outside its directory, as its paths and functions tell. Each file's name says which case it is. Every unit depends on one that does not exist, so that its preview ends before Terragrunt evaluates it.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:00290da4aa60b2539518a0cf3c6af673fb8bd00ce9a9e77e69f93ccbba50ce8a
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
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 a58878c258154ed86047192505e37da7e23e16fb 0\tcases/functions/terragrunt.hcl\u0000H 100644 0bd8662132169b441a0a11f4dc2730d58571c03b 0\tcases/hooks-and-arguments/terragrunt.hcl\u0000H 100644 47ca11e7a5789eed00ed9ed2aec7ccf85415e16d 0\tcases/sources/main.tf\u0000H 100644 3d84600a0f56605151ee6b7daa9efa0a243b6fe7 0\tcases/sources/terragrunt.hcl\u0000H 100644 56775b06f21fd73b0566195fab53d1c885b6c473 0\tcases/whole-repo/terragrunt.hcl\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tdata/directory/file.txt\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tdata/found-in-parent.txt\u0000H 100644 884d8dc018bbce5c1e674067946b921150a5b908 0\tlive/app/terragrunt.hcl\u0000H 100644 cfe9f1f7cb3c3280b7e10768d67ca6ce8ef7784d 0\tlive/database/terragrunt.hcl\u0000H 100644 eae9cf083f83db22234fc07d28cb1ee112b6b2ba 0\tlive/network/terragrunt.hcl\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tmodules/beside-module.sh\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tmodules/called-by-module/main.tf\u0000H 100644 c2a1943471ce4785888a11accc38deba3688950b 0\tmodules/caller/main.tf\u0000H 100644 463e6c2ffe182942077ad7dbf0c1532ad67c6765 0\tmodules/part/main.tf\u0000H 100644 a86da8c87c0930e273fb4c377ded06f8f585c5cb 0\troot.hcl\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tscripts/after.sh\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tscripts/before.sh\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tscripts/command.sh\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tscripts/no-list.sh\u0000H 100644 e69de29bb2d1d6434b8b29ae775ad8c2e48c5391 0\tshared/beside-include.sh\u0000H 100644 f5c188507d4356d09c92bf6eaa7c7e5a28365df0 0\tshared/common.hcl\u0000H 100644 fb88c755432c4484ed7030aa921c43b0f7797ffc 0\tsluiceway.yaml\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: terragrunt --version
    stdout: |
      terragrunt version latest

description: >-
  The files that a unit reads outside its directory, as its paths and functions tell. Each file's name says which case
  it is. Every unit depends on one that does not exist, so that its preview ends before Terragrunt evaluates it.
example: terragrunt-basic
repository: octo-org/shop
git: true
stacks:
  - {path: 'cases/*', tool: terragrunt}
steps:
  - write: shared/common.hcl
    text: |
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
  - {write: shared/beside-include.sh, text: ''}
  - {write: data/directory/file.txt, text: ''}
  - {write: data/found-in-parent.txt, text: ''}
  - write: cases/functions/terragrunt.hcl
    text: |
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
  - {write: scripts/before.sh, text: ''}
  - {write: scripts/after.sh, text: ''}
  - {write: scripts/command.sh, text: ''}
  - {write: scripts/no-list.sh, text: ''}
  - {write: modules/beside-module.sh, text: ''}
  - write: cases/hooks-and-arguments/terragrunt.hcl
    text: |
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
  - write: cases/sources/terragrunt.hcl
    text: |
      include "root" { path = find_in_parent_folders("root.hcl") }
      dependencies { paths = ["../absent"] }
      terraform {
        source = get_env("A") == "" ? "git::https://example.test/remote" : get_env("B") == "" ? "../../not-written-yet" : get_env("C") == "" ? "../../versions/${get_env("C")}" : "../../modules/caller"
      }
  - {write: modules/caller/main.tf, text: 'module "a" { source = "../called-by-module" }'}
  - {write: modules/called-by-module/main.tf, text: ''}
  - {write: cases/sources/main.tf, text: 'module "a" { source = "../../modules/part" }'}
  - write: cases/whole-repo/terragrunt.hcl
    text: |
      locals { all = fileset("../..", "**") }
      dependencies { paths = ["../../../outside-the-repo"] }
  - preview: recorded

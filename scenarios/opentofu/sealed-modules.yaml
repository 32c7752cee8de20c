description: >-
  An approval covers all files of a module that init fetched earlier. A read by a path of which nothing is known covers
  all files of the modules, except settings, what jobs leave behind, and other stacks.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: shop, name: prod, tool: <tool>, envFile: shop/prod.env, options: {localState: true, varFiles: [prod.hcl]}}
  - {path: shop/nested, tool: <tool>, options: {backendConfigFiles: [../nested.hcl]}}
steps:
  - {write: shop/nested/main.tf, text: '# Another stack.'}
  - write: shop/main.tf
    text: |
      module "fetched" { source = "git::file:///absent/net.git" }
      resource "terraform_data" "anywhere" {
        provisioner "local-exec" { command = "echo ${fileexists(lower("X"))} ${module.fetched.name}" }
      }
  - write: shop/.terraform/modules/modules.json
    text: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "fetched", "Source": "git::file:///absent/net.git", "Dir": ".terraform/modules/fetched"}]}
  - write: shop/.terraform/modules/fetched/main.tf
    text: |
      resource "terraform_data" "inner" { input = path.module }
      output "name" { value = "net" }
  - {write: shop/.terraform/modules/fetched/data/report.txt, text: counts}
  - {write: shop/notes.txt, text: counts}
  - {write: shop/deep/data.csv, text: counts}
  - {write: shop/prod.env, text: '# left out'}
  - {write: shop/prod.hcl, text: '# left out'}
  - {write: shop/nested.hcl, text: '# left out'}
  - {write: shop/other.tfvars, text: left out}
  - {write: shop/report.md, text: left out}
  - {write: shop/nested/notes.txt, text: left out}
  - {preview: recorded, stack: 'shop:prod', environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state}}

description: >-
  Where fetched modules are kept, when a local backend with workspaces is set up before init, and what the log keeps of
  the errors of init. Each stack is a case, and its name says which.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
keep: ['<data>/modules/*/**/*', '<data>/modules/*.json', '<root>/*/terraform.tfstate.d/*/']
stacks:
  - {path: modules-replaced, tool: <tool>, options: {localState: true}}
  # These two may fetch other versions, so each has a directory of its own.
  - {path: modules-apart, name: plain, tool: <tool>, options: {localState: true}}
  - path: modules-apart
    name: with-settings
    tool: <tool>
    envFile: job.env
    options: {localState: true, workspace: other, varFiles: [../empty.tfvars], backendConfigFiles: [../empty.tfvars]}
    set: {name: net}
  - {path: local-default-path, tool: <tool>, options: {backendConfig: {path: ./terraform.tfstate, workspace_dir: ./terraform.tfstate.d}}}
  - {path: local-no-settings, tool: <tool>}
  - {path: local-own-path, tool: <tool>, options: {backendConfig: {path: own.tfstate}}}
  - {path: local-needs-migration, tool: <tool>, options: {backendConfig: {path: own.tfstate}}}
  - {path: local-other-directory, tool: <tool>, options: {backendConfig: {workspace_dir: states}}}
  - {path: function-error-without-secret, tool: <tool>}
  - {path: syntax-error-with-secret, tool: <tool>}
  # Neither failure is explained by the partial backend.
  - {path: partial, name: file-is-missing, tool: <tool>, options: {varFiles: [absent.tfvars]}}
  - {path: partial, name: module-is-missing, tool: <tool>}
steps:
  - remove: shop
  - {write: job.env, text: '# empty'}
  - {write: empty.tfvars, text: '# empty'}
  - {write: net/main.tf, text: 'output "directory" { value = path.module }'}
  - {pack: net, to: net.tgz}

  # Of the checkout's two modules, one is stale and one is still valid.
  - write: modules-replaced/main.tf
    text: |
      module "stale" { source = "${abspath("..")}/net.tgz//net" }
      module "valid" { source = "git::file:///absent/net.git" }
      resource "terraform_data" "reader" { input = module.stale.directory }
  - write: modules-replaced/.terraform/modules/modules.json
    text: |
      {"Modules": [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "stale", "Source": "git::file:///absent/old.git", "Dir": ".terraform/modules/stale"},
        {"Key": "valid", "Source": "git::file:///absent/net.git", "Dir": ".terraform/modules/valid"}]}
  - {write: modules-replaced/.terraform/modules/stale/old.tf, text: '# old'}
  - {write: modules-replaced/.terraform/modules/valid/main.tf, text: '# valid'}
  - write: modules-apart/main.tf
    text: |
      variable "name" { default = "net" }
      module "net" { source = "${abspath("..")}/${var.name}.tgz//net" }

  - write: local-default-path/main.tf
    text: &local |
      terraform {
        backend "local" {}
      }
  - write: local-default-path/terraform.tfstate.d/old/terraform.tfstate
    text: &state '{"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {}}'
  - {write: local-default-path/terraform.tfstate, text: *state}
  - {write: local-no-settings/main.tf, text: *local}
  - {write: local-no-settings/terraform.tfstate.d/old/terraform.tfstate, text: *state}
  - {write: local-no-settings/terraform.tfstate, text: *state}
  - {write: local-own-path/main.tf, text: *local}
  - {write: local-own-path/terraform.tfstate.d/old/terraform.tfstate, text: *state}
  - {write: local-needs-migration/main.tf, text: *local}
  - {write: local-needs-migration/terraform.tfstate.d/old/notes.txt, text: no state}
  - write: local-needs-migration/terraform.tfstate
    text: '{"version": 4, "serial": 1, "lineage": "old", "resources": [], "outputs": {"a": {"value": 1, "type": "number"}}}'
  - {write: local-other-directory/main.tf, text: *local}
  - {write: local-other-directory/terraform.tfstate.d/old/notes.txt, text: no state}

  # This backend is not local, although its directory has workspaces.
  - write: function-error-without-secret/main.tf
    text: |
      variable "port" { default = "no-number" }
      terraform {
        backend "http" { address = parseint(var.port, 10) }
      }
  - {write: function-error-without-secret/terraform.tfstate.d/old/notes.txt, text: no state}
  - write: syntax-error-with-secret/main.tf
    text: |
      locals {
        password = "CANARY-credentials-in-a-snippet" oops
      }
  # Secrets are masked before init. Each file has only one of the words for which it is searched.
  - {write: syntax-error-with-secret/by-call.tf, text: 'locals { a = sensitive("CANARY-credentials-1") }'}
  - {write: syntax-error-with-secret/by-name-1.tf, text: 'locals { passphrase = "CANARY-credentials-2" }'}
  - {write: syntax-error-with-secret/by-name-2.tf, text: 'locals { secret = "CANARY-credentials-3" }'}
  - {write: syntax-error-with-secret/by-name-3.tf, text: 'locals { token_wo = "CANARY-credentials-4" }'}
  - {write: syntax-error-with-secret/by-name-4.tf, text: 'locals { apikey = "CANARY-credentials-5" }'}
  - {write: syntax-error-with-secret/no-string.tf, text: 'locals { b = [sensitive(12345678), "only-beside-a-call"] }'}
  - {write: syntax-error-with-secret/terraform.tfvars.json, text: '{"session": ["CANARY-credentials-6", "true", null]}'}
  - {write: syntax-error-with-secret/session.tf, text: 'variable "session" { ephemeral = true }'}
  # The error on line 9 comes before that on line 10. Blocks without a name are not read.
  - write: syntax-error-with-secret/a-errors.tf
    text: "\n\n\n\n\n\n\n\nvariable { sensitive = true }\nmodule { source = \"./a\" }\noutput {}\n"
  - write: partial/main.tf
    text: |
      terraform {
        backend "http" {}
      }
      module "absent" { source = "./absent" }
  - preview: recorded
    environment: {SLUICEWAY_SEAL_KEY: the-key-of-a-stack-without-a-state, TF_CLI_ARGS: -compact-warnings -var-file ../empty.tfvars}
  - {preview: recorded, name: force-copy, stack: local-needs-migration, environment: {TF_CLI_ARGS_init: -upgrade -force-copy}}

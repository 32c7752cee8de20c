format: 2
scenario: sealed-choices
description: What decides whether an approval covers all inputs, and which of them. Each stack is a case, and its name says which. The key is the lineage in the plan's own copy of the state. A hash changes if something that says "left out" is taken.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:0cf3632d0b0cb65cb8854173b48fd83ec80877078667d46a76a9951c0810c1ee
scenario_digest: sha256:37162acb471b792a608a26dd5f4e775b
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    '.gitignore': |
      .terraform*
      *.tfstate*
    cases/aliases-without-key/main.tf: |
      provider "terraform" { alias = "other" }
      resource "terraform_data" "last" { provider = terraform.other }
      resource "terraform_data" "plain" {}
      resource "terraform_data" "none" {
        count    = 0
        provider = terraform.other
      }
      module "first" {
        source    = "../../modules/db"
        providers = { terraform = terraform.other }
      }
    cases/aliases/generated.tf.json: |-
      {"resource": {"terraform_data": {"json": {"provider": "terraform.by[var.region]", "input": "${var.next}"}}}}
    cases/aliases/inner/main.tf: |
      variable "next" {}
      provider "terraform" { alias = "own" }
      resource "terraform_data" "plain" { input = var.next }
      resource "terraform_data" "aliased" {
        provider = terraform.own
        input    = var.next
      }
    cases/aliases/main.tf: |
      variable "next" { default = "0" }
      variable "region" { default = "north" }
      provider "terraform" { alias = "other" }
      provider "terraform" {
        alias    = "by"
        for_each = toset(["north", "south"])
      }
      data "terraform_remote_state" "network" {
        backend = "local"
        config  = { path = "../../network.json" }
      }
      resource "terraform_data" "changes" {
        provider = terraform.by[data.terraform_remote_state.network.outputs.region]
        input    = var.next
      }
      resource "terraform_data" "stays" { provider = terraform.other }
      module "inner" {
        source = "./inner"
        next   = var.next
      }
      output "next" { value = var.next }
    cases/main.tf: |-
      # empty
    cases/notes.txt: |-
      counts
    cases/odd-references/main.tf: |
      variable "next" { default = "0" }
      data "terraform_remote_state" "whole" {
        backend = "local"
        config  = { path = "../../network.json" }
      }
      data "terraform_remote_state" "deferred" {
        backend    = "local"
        config     = { path = "../../network.json" }
        depends_on = [terraform_data.db]
      }
      module "outputs" { source = "./outputs" }
      locals {
        é       = [for _, number in [1, 2] : number]
        by_key  = "../../files/by-key.txt"
        spread  = max(local.é...)
        no_path = file("no-template.txt")
      }
      resource "terraform_data" "db" {
        triggers_replace = var.next
        provisioner "local-exec" {
          command = "echo ${self.id} ${local.spread} ${length(local.no_path)} ${length(jsonencode(data.terraform_remote_state.whole))}"
          environment = {
            module = "a"
            local  = "b"
            absent = try(module.outputs["absent"], "")
          }
        }
      }
    cases/odd-references/no-template.txt: |-
      ${file(computed)}
    cases/odd-references/outputs/main.tf: |-
      output "any" { value = "../../files/by-any-output.txt" }
    cases/only-a-read/main.tf: |
      check "network" {
        data "terraform_remote_state" "network" {
          backend = "local"
          config  = { path = "../../network.json" }
        }
        assert {
          condition     = data.terraform_remote_state.network.outputs.count == 1
          error_message = "Never."
        }
      }
    cases/own-checkout/.git/HEAD: |
      ref: refs/heads/main
    cases/own-checkout/main.tf: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" {
        triggers_replace = var.next
        provisioner "local-exec" {
          command = "echo ${length([for name in ["d", "c", "b", "a"] : file("../../outside/${name}.txt")])}"
        }
      }
    cases/prod.tfvars.example: |-
      counts
    cases/provider-of-data-switched/main.tf: |
      provider "terraform" { alias = "other" }
      resource "terraform_data" "db" { provider = terraform.other }
      data "terraform_remote_state" "network" {
        provider = terraform.other
        backend  = "local"
        config   = { path = "../../network.json" }
      }
    cases/provider-renamed/main.tf: |
      provider "terraform" { alias = "other" }
      resource "terraform_data" "db" { provider = terraform.other }
      resource "terraform_data" "unchanged" {}
      module "same_name" { source = "../../modules/db" }
    cases/provider-switched/main.tf: |
      provider "terraform" {
        alias    = "by"
        for_each = toset(["north", "south"])
      }
      variable "next" { default = "0" }
      resource "terraform_data" "swapped" {
        count    = 2
        provider = terraform.by[tostring(count.index) == var.next ? "north" : "south"]
      }
      resource "terraform_data" "unchanged" {}
    cases/provisioner-in-json/main.tf.json: |
      {"variable": {"next": {"default": 0}},
       "resource": {"terraform_data": {"db": {"count": "${var.next}", "provisioner": {"local-exec": []}}, "plain": {"input": "${var.next}"}}}}
    cases/provisioner-in-json/override.tf: |-
      resource "terraform_data" "db" { input = "overridden" }
    cases/removed-and-delete/main.tf: |-
      # Its object is named in the other file.
    cases/removed-and-delete/removed.tf: |
      removed {
        from = terraform_data.gone
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "sh ../../scripts/run.sh ${fileexists(lower("A"))}"
        }
      }
    cases/removed-without-delete/main.tf: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" { input = var.next }
      removed {
        from = terraform_data.long_gone
        lifecycle { destroy = true }
        provisioner "local-exec" {
          when    = destroy
          command = "echo ${file("../../files/named-by-data.txt")}"
        }
      }
    cases/unknown-in-replace/main.tf: |
      variable "next" { default = "0" }
      variable "spaces" { default = "../../files/with space's.txt" }
      variable "parent" { default = ".." }
      variable "command" { default = "cd ../../scripts" }
      data "terraform_remote_state" "network" {
        backend  = "local"
        config   = { path = "../../network.json" }
        defaults = { file = lower("../../FILES/NAMED-BY-DATA.TXT"), flag = true }
      }
      resource "terraform_data" "source" { input = var.next }
      resource "terraform_data" "replaced" { triggers_replace = terraform_data.source.output }
      resource "terraform_data" "reader" { input = length(data.terraform_remote_state.network.outputs.file) }
      resource "terraform_data" "below_a_scalar" { input = try(data.terraform_remote_state.network.outputs.flag.absent, "") }
      module "counted" {
        source = "./outer"
        count  = data.terraform_remote_state.network.outputs.count
        unused = data.terraform_remote_state.network.outputs.first
        passed = data.terraform_remote_state.network.outputs.second
        shown  = data.terraform_remote_state.network.outputs.third
      }
      module "keyed" {
        source   = "../../modules/db"
        for_each = toset([data.terraform_remote_state.network.outputs.key])
      }
    cases/unknown-in-replace/outer/inner/main.tf: |-
      variable "unused" {}
    cases/unknown-in-replace/outer/main.tf: |
      variable "unused" {}
      variable "passed" {}
      variable "shown" {}
      module "inner" {
        source = "./inner"
        unused = var.passed
      }
      output "unread" { value = var.shown }
    cases/unknown-path/data/a.txt: |-
      counts
    cases/unknown-path/main.tf: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" {
        triggers_replace = var.next
        provisioner "local-exec" { command = "echo ${fileexists("${lower("A")}/${lower("B")}")}" }
      }
      resource "terraform_data" "twice" {
        triggers_replace = var.next
        provisioner "local-exec" { command = "echo ${fileexists("data/${lower("A")}/../${lower("B")}")}" }
      }
    cases/value-names-parent/main.tf: |
      variable "next" { default = "0" }
      resource "terraform_data" "db" { input = var.next == "0" ? "" : ".." }
    files/by-any-output.txt: |-
      counts
    files/by-key.txt: |-
      counts
    files/named-by-data.txt: |-
      counts
    files/with space's.txt: |-
      counts
    modules/db/main.tf: |-
      resource "terraform_data" "db" {}
    network.json: |
      {"version": 4, "serial": 1, "lineage": "network", "resources": [], "outputs": {
        "region": {"value": "south", "type": "string"}, "count": {"value": 1, "type": "number"},
        "key": {"value": "a", "type": "string"},
        "first": {"value": "left out", "type": "string"}, "second": {"value": "left out", "type": "string"},
        "third": {"value": "left out", "type": "string"}}}
    outside/a.txt: |-
      first
    outside/b.txt: |-
      second
    outside/c.txt: |-
      third
    outside/d.txt: |-
      fourth
    scripts/.terragrunt-notes: |-
      counts
    scripts/a.tfstates.txt: |-
      counts
    scripts/run.sh: |-
      counts
    scripts/terraform.tfstate.d/notes.txt: |-
      left out
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: opentofu
        options:
          localState: true
        autoDeploy:
        - op: update
      - path: cases
        tool: opentofu
        options:
          localState: true
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 def1e7b0d0b3039a3da0c87a718cc55c00875191 0\t.gitignore\u0000H 100644 a36f3284c119ff110a1a1bd9824d4b92c509661c 0\tcases/aliases-without-key/main.tf\u0000H 100644 83eb9a4048c107640c768841ace9e3fa2c1e06f4 0\tcases/aliases/generated.tf.json\u0000H 100644 1b8f98333c5547b1ddd46e8f1cef334e536dca00 0\tcases/aliases/inner/main.tf\u0000H 100644 2cb651c381f2e8a55c69f199f3513b10dc23c181 0\tcases/aliases/main.tf\u0000H 100644 bc63beba4a21ad527d0821d228c5192f73fe1183 0\tcases/main.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tcases/notes.txt\u0000H 100644 0a17a4a29f36aff9a3774ee148cc96f50bf63ac7 0\tcases/odd-references/main.tf\u0000H 100644 37442a0aa7797faabed8b93490e840e309004941 0\tcases/odd-references/no-template.txt\u0000H 100644 d50e234ed11e0d6b0c88a6bdb965b85907c4049e 0\tcases/odd-references/outputs/main.tf\u0000H 100644 0152b0e325e518be1c976d4947dfb16304ef2a1a 0\tcases/only-a-read/main.tf\u0000H 100644 a0e6a8bbac14b73b75290fc0c598c62406af38a3 0\tcases/own-checkout/main.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tcases/prod.tfvars.example\u0000H 100644 befac8ee140440f7fb59fc6ca409eb63af1793b4 0\tcases/provider-of-data-switched/main.tf\u0000H 100644 f321c6a803c41ca85d6713e20ce02d8fae03acea 0\tcases/provider-renamed/main.tf\u0000H 100644 58846cd7722afb87e07b051a4b87deeda2330120 0\tcases/provider-switched/main.tf\u0000H 100644 2991bc1ae0a86c3fd3a25d61fb13bae3211d9641 0\tcases/provisioner-in-json/main.tf.json\u0000H 100644 c2dec3055fbe4cf4adfac7d67c6f043650fd3513 0\tcases/provisioner-in-json/override.tf\u0000H 100644 3b01409157ab55610c0c1d442870b83b4cd6ec4d 0\tcases/removed-and-delete/main.tf\u0000H 100644 b5ea65394a2f1581c3ec3ce4341882348d3c9562 0\tcases/removed-and-delete/removed.tf\u0000H 100644 b87ae4cee5dda9fe2bf28fa2bf402bf493ce84c6 0\tcases/removed-without-delete/main.tf\u0000H 100644 93b208c4b0bd9eb80605ef4f9eed30e2346f2294 0\tcases/unknown-in-replace/main.tf\u0000H 100644 b487a0d80397aab2843ade74a357d2aa3fe8edd1 0\tcases/unknown-in-replace/outer/inner/main.tf\u0000H 100644 f4cad6f2fa41711e2f1e981d20cc3ab224d097ca 0\tcases/unknown-in-replace/outer/main.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tcases/unknown-path/data/a.txt\u0000H 100644 56d6334098b260acff8f7383d221194e84bdf74c 0\tcases/unknown-path/main.tf\u0000H 100644 4de839c5bb03d4635e729b317aeff3c9081fad88 0\tcases/value-names-parent/main.tf\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tfiles/by-any-output.txt\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tfiles/by-key.txt\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tfiles/named-by-data.txt\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tfiles/with space's.txt\u0000H 100644 6259f8a1ed281ab8fb30f9ac0b74107efb5f54fe 0\tmodules/db/main.tf\u0000H 100644 d718065e410dc125273b47f4157b60688b6c44f1 0\tnetwork.json\u0000H 100644 fe4f02ad058b43f6ed467fdf65b935107529564b 0\toutside/a.txt\u0000H 100644 2147e418895119ab132ef3a44c8b16a4a6ce1b77 0\toutside/b.txt\u0000H 100644 6cbc8780e5977a9616d6fa643ecf2e4d01a3eeee 0\toutside/c.txt\u0000H 100644 accbd4537b714555f4696a5ddd3412f6e9be8d53 0\toutside/d.txt\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tscripts/.terragrunt-notes\u0000H 100644 602ded9aabe5b2ca7667d3daa257c7dac67d3331 0\tscripts/run.sh\u0000H 100644 fe41350b600ede03bc38e4d78756d401ae64e015 0\tsluiceway.yaml\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color
    in: <root>/cases
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file |
        {"version":4,"terraform_version":"1.12.6","serial":0,"lineage":"","outputs":{},"resources":[],"check_results":null}
  - run: tofu init -input=false -no-color
    in: <root>/cases/aliases
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - inner in inner

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu


      Warning: Redundant empty provider block

        on inner/main.tf line 2:
         2: provider "terraform" { alias = "own" }

      Earlier versions of OpenTofu used empty provider blocks ("proxy provider
      configurations") for child modules to declare their need to be passed a
      provider configuration by their callers. That approach was ambiguous and is
      now deprecated.

      If you control this module, you can migrate to the new declaration syntax by
      removing all of the empty provider "terraform" blocks and then adding or
      updating an entry like the following to the required_providers block of
      module.inner:
          terraform = {
            source = "hashicorp/terraform"
            configuration_aliases = [
              terraform.own,
            ]
          }

      (and one more similar warning elsewhere)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/aliases
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"module.inner.terraform_data.aliased: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.inner.terraform_data.aliased","module":"module.inner","resource":"terraform_data.aliased","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"aliased","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"module.inner.terraform_data.plain: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.inner.terraform_data.plain","module":"module.inner","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.changes: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.changes","module":"","resource":"terraform_data.changes","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"changes","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.json: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.json","module":"","resource":"terraform_data.json","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"json","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 4 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":4,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"next":{"sensitive":false,"action":"update"}},"type":"outputs"}
      {"@level":"warn","@message":"Warning: Redundant empty provider block","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Redundant empty provider block","detail":"Earlier versions of OpenTofu used empty provider blocks (\"proxy provider configurations\") for child modules to declare their need to be passed a provider configuration by their callers. That approach was ambiguous and is now deprecated.\n\nIf you control this module, you can migrate to the new declaration syntax by removing all of the empty provider \"terraform\" blocks and then adding or updating an entry like the following to the required_providers block of module.inner:\n    terraform = {\n      source = \"hashicorp/terraform\"\n      configuration_aliases = [\n        terraform.own,\n      ]\n    }","range":{"filename":"inner/main.tf","start":{"line":2,"column":1,"byte":19},"end":{"line":2,"column":21,"byte":39}},"snippet":{"context":null,"code":"provider \"terraform\" { alias = \"own\" }","start_line":2,"highlight_start_offset":0,"highlight_end_offset":20,"values":[]}},"type":"diagnostic"}
    wrote:
      <plan>!tfstate: &file-2 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-1>","outputs":{"next":{"value":"1","type":"string"}},"resources":[{"mode":"data","type":"terraform_remote_state","name":"network","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"../../network.json"},"type":["object",{"path":"string"}]},"defaults":null,"outputs":{"value":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"type":["object",{"count":"number","first":"string","key":"string","region":"string","second":"string","third":"string"}]},"workspace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"changes","instances":[{"provider":"provider[\"terraform.io/builtin/terraform\"].by[\"south\"]","schema_version":0,"attributes":{"id":"<id-2>","input":{"value":"0","type":"string"},"output":{"value":"0","type":"string"},"triggers_replace":null},"sensitive_attributes":[],"dependencies":["data.terraform_remote_state.network"]}]},{"mode":"managed","type":"terraform_data","name":"json","instances":[{"provider":"provider[\"terraform.io/builtin/terraform\"].by[\"north\"]","schema_version":0,"attributes":{"id":"<id-3>","input":{"value":"0","type":"string"},"output":{"value":"0","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"stays","provider":"provider[\"terraform.io/builtin/terraform\"].other","instances":[{"schema_version":0,"attributes":{"id":"<id-4>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"module":"module.inner","mode":"managed","type":"terraform_data","name":"aliased","provider":"module.inner.provider[\"terraform.io/builtin/terraform\"].own","instances":[{"schema_version":0,"attributes":{"id":"<id-5>","input":{"value":"0","type":"string"},"output":{"value":"0","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]},{"module":"module.inner","mode":"managed","type":"terraform_data","name":"plain","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-6>","input":{"value":"0","type":"string"},"output":{"value":"0","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/aliases
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"module.inner.terraform_data.aliased: Refreshing state... [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.inner.terraform_data.aliased","module":"module.inner","resource":"terraform_data.aliased","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"aliased","resource_key":null},"id_key":"id","id_value":"<id-5>"},"type":"refresh_start"}
      {"@level":"info","@message":"module.inner.terraform_data.aliased: Refresh complete [id=<id-5>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.inner.terraform_data.aliased","module":"module.inner","resource":"terraform_data.aliased","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"aliased","resource_key":null},"id_key":"id","id_value":"<id-5>"},"type":"refresh_complete"}
      {"@level":"info","@message":"module.inner.terraform_data.plain: Refreshing state... [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.inner.terraform_data.plain","module":"module.inner","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"id_key":"id","id_value":"<id-6>"},"type":"refresh_start"}
      {"@level":"info","@message":"module.inner.terraform_data.plain: Refresh complete [id=<id-6>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.inner.terraform_data.plain","module":"module.inner","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"id_key":"id","id_value":"<id-6>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.changes: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.changes","module":"","resource":"terraform_data.changes","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"changes","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.changes: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.changes","module":"","resource":"terraform_data.changes","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"changes","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.json: Refreshing state... [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.json","module":"","resource":"terraform_data.json","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"json","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.json: Refresh complete [id=<id-3>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.json","module":"","resource":"terraform_data.json","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"json","resource_key":null},"id_key":"id","id_value":"<id-3>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.stays: Refreshing state... [id=<id-4>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.stays","module":"","resource":"terraform_data.stays","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"stays","resource_key":null},"id_key":"id","id_value":"<id-4>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.stays: Refresh complete [id=<id-4>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.stays","module":"","resource":"terraform_data.stays","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"stays","resource_key":null},"id_key":"id","id_value":"<id-4>"},"type":"refresh_complete"}
      {"@level":"info","@message":"module.inner.terraform_data.aliased: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.inner.terraform_data.aliased","module":"module.inner","resource":"terraform_data.aliased","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"aliased","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"module.inner.terraform_data.plain: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.inner.terraform_data.plain","module":"module.inner","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.changes: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.changes","module":"","resource":"terraform_data.changes","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"changes","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.json: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.json","module":"","resource":"terraform_data.json","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"json","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 4 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":4,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"next":{"sensitive":false,"action":"update"}},"type":"outputs"}
      {"@level":"warn","@message":"Warning: Redundant empty provider block","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Redundant empty provider block","detail":"Earlier versions of OpenTofu used empty provider blocks (\"proxy provider configurations\") for child modules to declare their need to be passed a provider configuration by their callers. That approach was ambiguous and is now deprecated.\n\nIf you control this module, you can migrate to the new declaration syntax by removing all of the empty provider \"terraform\" blocks and then adding or updating an entry like the following to the required_providers block of module.inner:\n    terraform = {\n      source = \"hashicorp/terraform\"\n      configuration_aliases = [\n        terraform.own,\n      ]\n    }","range":{"filename":"inner/main.tf","start":{"line":2,"column":1,"byte":19},"end":{"line":2,"column":21,"byte":39}},"snippet":{"context":null,"code":"provider \"terraform\" { alias = \"own\" }","start_line":2,"highlight_start_offset":0,"highlight_end_offset":20,"values":[]}},"type":"diagnostic"}
    wrote:
      <plan-refreshed>!tfstate: *file-2
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/aliases
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"},"region":{"value":"north"}},"planned_values":{"outputs":{"next":{"sensitive":false,"type":"string","value":"1"}},"root_module":{"resources":[{"address":"terraform_data.changes","mode":"managed","type":"terraform_data","name":"changes","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":"1","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":"1","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.stays","mode":"managed","type":"terraform_data","name":"stays","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-4>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.inner.terraform_data.aliased","mode":"managed","type":"terraform_data","name":"aliased","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-5>","input":"1","triggers_replace":null},"sensitive_values":{}},{"address":"module.inner.terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-6>","input":"1","triggers_replace":null},"sensitive_values":{}}],"address":"module.inner"}]}},"resource_changes":[{"address":"terraform_data.changes","mode":"managed","type":"terraform_data","name":"changes","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-2>","input":"0","output":"0","triggers_replace":null},"after":{"id":"<id-2>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-3>","input":"0","output":"0","triggers_replace":null},"after":{"id":"<id-3>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}},{"address":"terraform_data.stays","mode":"managed","type":"terraform_data","name":"stays","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-4>","input":null,"output":null,"triggers_replace":null},"after":{"id":"<id-4>","input":null,"output":null,"triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}},{"address":"module.inner.terraform_data.aliased","module_address":"module.inner","mode":"managed","type":"terraform_data","name":"aliased","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-5>","input":"0","output":"0","triggers_replace":null},"after":{"id":"<id-5>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}},{"address":"module.inner.terraform_data.plain","module_address":"module.inner","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-6>","input":"0","output":"0","triggers_replace":null},"after":{"id":"<id-6>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}}],"output_changes":{"next":{"actions":["update"],"before":"0","after":"1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"next":{"sensitive":false,"value":"1","type":"string"}},"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"outputs":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"workspace":null},"sensitive_values":{"config":{},"outputs":{}}},{"address":"terraform_data.changes","mode":"managed","type":"terraform_data","name":"changes","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":"0","output":"0","triggers_replace":null},"sensitive_values":{},"depends_on":["data.terraform_remote_state.network"]},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-3>","input":"0","output":"0","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.stays","mode":"managed","type":"terraform_data","name":"stays","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-4>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.inner.terraform_data.aliased","mode":"managed","type":"terraform_data","name":"aliased","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-5>","input":"0","output":"0","triggers_replace":null},"sensitive_values":{}},{"address":"module.inner.terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-6>","input":"0","output":"0","triggers_replace":null},"sensitive_values":{}}],"address":"module.inner"}]}}},"configuration":{"provider_config":{"module.inner:terraform.own":{"name":"terraform","full_name":"terraform.io/builtin/terraform","alias":"own","module_address":"module.inner"},"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"},"terraform.by":{"name":"terraform","full_name":"terraform.io/builtin/terraform","alias":"by"},"terraform.other":{"name":"terraform","full_name":"terraform.io/builtin/terraform","alias":"other"}},"root_module":{"outputs":{"next":{"expression":{"references":["var.next"]}}},"resources":[{"address":"terraform_data.changes","mode":"managed","type":"terraform_data","name":"changes","provider_config_key":"terraform.by","expressions":{"input":{"references":["var.next"]}},"schema_version":0},{"address":"terraform_data.json","mode":"managed","type":"terraform_data","name":"json","provider_config_key":"terraform.by","expressions":{"input":{"constant_value":"${var.next}","references":["var.next"]}},"schema_version":0},{"address":"terraform_data.stays","mode":"managed","type":"terraform_data","name":"stays","provider_config_key":"terraform.other","schema_version":0},{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"../../network.json"}}},"schema_version":0}],"module_calls":{"inner":{"source":"./inner","expressions":{"next":{"references":["var.next"]}},"module":{"resources":[{"address":"terraform_data.aliased","mode":"managed","type":"terraform_data","name":"aliased","provider_config_key":"module.inner:terraform.own","expressions":{"input":{"references":["var.next"]}},"schema_version":0},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_config_key":"terraform","expressions":{"input":{"references":["var.next"]}},"schema_version":0}],"variables":{"next":{"required":true}}}}},"variables":{"next":{"default":"0"},"region":{"default":"north"}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/aliases-without-key
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - first in ../../modules/db

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu


      Warning: Reference to undefined provider

        on main.tf line 10, in module "first":
        10:   providers = { terraform = terraform.other }

      There is no explicit declaration for local provider name "terraform" in
      module.first, so OpenTofu is assuming you mean to pass a configuration for
      "hashicorp/terraform".

      If you also control the child module, add a required_providers entry named
      "terraform" with the source address "hashicorp/terraform".

      (and one more similar warning elsewhere)

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/aliases-without-key
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"module.first.terraform_data.db: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"module.first.terraform_data.db","module":"module.first","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.last: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.last","module":"","resource":"terraform_data.last","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"last","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.plain: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.plain","module":"","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 3 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":3,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"warn","@message":"Warning: Reference to undefined provider","@module":"tofu.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Reference to undefined provider","detail":"There is no explicit declaration for local provider name \"terraform\" in module.first, so OpenTofu is assuming you mean to pass a configuration for \"hashicorp/terraform\".\n\nIf you also control the child module, add a required_providers entry named \"terraform\" with the source address \"hashicorp/terraform\".","range":{"filename":"main.tf","start":{"line":10,"column":17,"byte":289},"end":{"line":10,"column":26,"byte":298}},"snippet":{"context":"module \"first\"","code":"  providers = { terraform = terraform.other }","start_line":10,"highlight_start_offset":16,"highlight_end_offset":25,"values":[]}},"type":"diagnostic"}
    wrote:
      <plan>!tfstate: *file
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/aliases-without-key
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
    wrote:
      <plan-refreshed>!tfstate: *file
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/aliases-without-key
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"terraform_data.last","mode":"managed","type":"terraform_data","name":"last","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.first.terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"address":"module.first"}]}},"resource_changes":[{"address":"terraform_data.last","mode":"managed","type":"terraform_data","name":"last","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"module.first.terraform_data.db","module_address":"module.first","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":null,"output":null,"triggers_replace":null},"after_unknown":{"id":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"},"terraform.other":{"name":"terraform","full_name":"terraform.io/builtin/terraform","alias":"other"}},"root_module":{"resources":[{"address":"terraform_data.last","mode":"managed","type":"terraform_data","name":"last","provider_config_key":"terraform.other","schema_version":0},{"address":"terraform_data.none","mode":"managed","type":"terraform_data","name":"none","provider_config_key":"terraform.other","schema_version":0,"count_expression":{"constant_value":0}},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_config_key":"terraform","schema_version":0}],"module_calls":{"first":{"source":"../../modules/db","module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform.other","schema_version":0}]}}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/odd-references
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - outputs in outputs

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/odd-references
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.whole: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.whole","module":"","resource":"data.terraform_remote_state.whole","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"whole","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.whole: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.whole","module":"","resource":"data.terraform_remote_state.whole","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"whole","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"data.terraform_remote_state.deferred: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.terraform_remote_state.deferred","module":"","resource":"data.terraform_remote_state.deferred","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"deferred","resource_key":null},"action":"read","reason":"read_because_dependency_pending"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.db: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-3 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-7>","outputs":{},"resources":[{"mode":"data","type":"terraform_remote_state","name":"whole","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"../../network.json"},"type":["object",{"path":"string"}]},"defaults":null,"outputs":{"value":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"type":["object",{"count":"number","first":"string","key":"string","region":"string","second":"string","third":"string"}]},"workspace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-8>","input":null,"output":null,"triggers_replace":{"value":"0","type":"string"}},"sensitive_attributes":[],"dependencies":["data.terraform_remote_state.whole"]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/odd-references
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.whole: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.whole","module":"","resource":"data.terraform_remote_state.whole","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"whole","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.whole: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.whole","module":"","resource":"data.terraform_remote_state.whole","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"whole","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-8>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-8>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-8>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-8>"},"type":"refresh_complete"}
      {"@level":"info","@message":"data.terraform_remote_state.deferred: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.terraform_remote_state.deferred","module":"","resource":"data.terraform_remote_state.deferred","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"deferred","resource_key":null},"action":"read","reason":"read_because_dependency_pending"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.db: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-3
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/odd-references
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"}},"planned_values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.deferred","mode":"data","type":"terraform_remote_state","name":"deferred","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"workspace":null},"sensitive_values":{"config":{}}},{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":"1"},"sensitive_values":{}}]}},"resource_changes":[{"address":"data.terraform_remote_state.deferred","mode":"data","type":"terraform_remote_state","name":"deferred","provider_name":"terraform.io/builtin/terraform","change":{"actions":["read"],"before":null,"after":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"workspace":null},"after_unknown":{"config":{},"outputs":true},"before_sensitive":false,"after_sensitive":{"config":{}}},"action_reason":"read_because_dependency_pending"},{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-8>","input":null,"output":null,"triggers_replace":"0"},"after":{"input":null,"output":null,"triggers_replace":"1"},"after_unknown":{"id":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.whole","mode":"data","type":"terraform_remote_state","name":"whole","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"outputs":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"workspace":null},"sensitive_values":{"config":{},"outputs":{}}},{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-8>","input":null,"output":null,"triggers_replace":"0"},"sensitive_values":{},"depends_on":["data.terraform_remote_state.whole"]}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{"references":["self.id","self","local.spread","local.no_path","data.terraform_remote_state.whole"]},"environment":{"references":["module.outputs[\"absent\"]","module.outputs"]}}}],"expressions":{"triggers_replace":{"references":["var.next"]}},"schema_version":0},{"address":"data.terraform_remote_state.deferred","mode":"data","type":"terraform_remote_state","name":"deferred","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"../../network.json"}}},"schema_version":0,"depends_on":["terraform_data.db"]},{"address":"data.terraform_remote_state.whole","mode":"data","type":"terraform_remote_state","name":"whole","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"../../network.json"}}},"schema_version":0}],"module_calls":{"outputs":{"source":"./outputs","module":{"outputs":{"any":{"expression":{"constant_value":"../../files/by-any-output.txt"}}}}}},"variables":{"next":{"default":"0"}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/only-a-read
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/only-a-read
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Plan to read","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","reason":"read_because_check_nested"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: |
        {"version":4,"terraform_version":"1.12.6","serial":0,"lineage":"","outputs":{},"resources":[{"mode":"data","type":"terraform_remote_state","name":"network","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"../../network.json"},"type":["object",{"path":"string"}]},"defaults":null,"outputs":{"value":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"type":["object",{"count":"number","first":"string","key":"string","region":"string","second":"string","third":"string"}]},"workspace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu show -json <plan>
    in: <root>/cases/only-a-read
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"outputs":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"workspace":null},"sensitive_values":{"config":{},"outputs":{}}}]}},"resource_changes":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","change":{"actions":["read"],"before":null,"after":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"outputs":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"workspace":null},"after_unknown":{},"before_sensitive":false,"after_sensitive":{"config":{},"outputs":{}}},"action_reason":"read_because_check_nested"}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"../../network.json"},"defaults":null,"outputs":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"workspace":null},"sensitive_values":{"config":{},"outputs":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"../../network.json"}}},"schema_version":0}]}},"checks":[{"address":{"kind":"check","name":"network","to_display":"check.network"},"status":"pass","instances":[{"address":{"to_display":"check.network"},"status":"pass"}]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-4 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-9>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-10>","input":null,"output":null,"triggers_replace":{"value":"0","type":"string"}},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-10>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-10>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-10>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-10>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-4
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/own-checkout
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":"1"},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-10>","input":null,"output":null,"triggers_replace":"0"},"after":{"input":null,"output":null,"triggers_replace":"1"},"after_unknown":{"id":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-10>","input":null,"output":null,"triggers_replace":"0"},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"expressions":{"triggers_replace":{"references":["var.next"]}},"schema_version":0}],"variables":{"next":{"default":"0"}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/provider-of-data-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/provider-of-data-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-11>","outputs":{},"resources":[{"mode":"data","type":"terraform_remote_state","name":"network","provider":"provider[\"terraform.io/builtin/terraform\"].other","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"../../network.json"},"type":["object",{"path":"string"}]},"defaults":null,"outputs":{"value":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"type":["object",{"count":"number","first":"string","key":"string","region":"string","second":"string","third":"string"}]},"workspace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"].other","instances":[{"schema_version":0,"attributes":{"id":"<id-12>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu state pull
    in: <root>/cases/provider-of-data-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-11>","outputs":{},"resources":[{"mode":"data","type":"terraform_remote_state","name":"network","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"../../network.json"},"type":["object",{"path":"string"}]},"defaults":null,"outputs":{"value":{"count":1,"first":"left out","key":"a","region":"south","second":"left out","third":"left out"},"type":["object",{"count":"number","first":"string","key":"string","region":"string","second":"string","third":"string"}]},"workspace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"].other","instances":[{"schema_version":0,"attributes":{"id":"<id-12>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu init -input=false -no-color
    in: <root>/cases/provider-renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - same_name in ../../modules/db

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/provider-renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
    wrote:
      <plan>!tfstate: &file-5 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-13>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"].other","instances":[{"schema_version":0,"attributes":{"id":"<id-14>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"unchanged","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-15>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"module":"module.same_name","mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-16>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu state pull
    in: <root>/cases/provider-renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-13>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-14>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"unchanged","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-15>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"module":"module.same_name","mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-16>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/provider-renamed
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"module.same_name.terraform_data.db: Refreshing state... [id=<id-16>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.same_name.terraform_data.db","module":"module.same_name","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-16>"},"type":"refresh_start"}
      {"@level":"info","@message":"module.same_name.terraform_data.db: Refresh complete [id=<id-16>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.same_name.terraform_data.db","module":"module.same_name","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-16>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-14>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-14>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-14>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-14>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.unchanged: Refreshing state... [id=<id-15>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.unchanged","module":"","resource":"terraform_data.unchanged","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unchanged","resource_key":null},"id_key":"id","id_value":"<id-15>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.unchanged: Refresh complete [id=<id-15>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.unchanged","module":"","resource":"terraform_data.unchanged","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unchanged","resource_key":null},"id_key":"id","id_value":"<id-15>"},"type":"refresh_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-5
  - run: tofu init -input=false -no-color
    in: <root>/cases/provider-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/provider-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
    wrote:
      <plan>!tfstate: &file-6 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-17>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"swapped","instances":[{"index_key":0,"provider":"provider[\"terraform.io/builtin/terraform\"].by[\"south\"]","schema_version":0,"attributes":{"id":"<id-18>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]},{"index_key":1,"provider":"provider[\"terraform.io/builtin/terraform\"].by[\"north\"]","schema_version":0,"attributes":{"id":"<id-19>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"unchanged","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-20>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu state pull
    in: <root>/cases/provider-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-17>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"swapped","instances":[{"index_key":0,"provider":"provider[\"terraform.io/builtin/terraform\"].by[\"north\"]","schema_version":0,"attributes":{"id":"<id-18>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]},{"index_key":1,"provider":"provider[\"terraform.io/builtin/terraform\"].by[\"south\"]","schema_version":0,"attributes":{"id":"<id-19>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"unchanged","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-20>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}

  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/provider-switched
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.swapped[0]: Refreshing state... [id=<id-18>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.swapped[0]","module":"","resource":"terraform_data.swapped[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"swapped","resource_key":0},"id_key":"id","id_value":"<id-18>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.swapped[0]: Refresh complete [id=<id-18>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.swapped[0]","module":"","resource":"terraform_data.swapped[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"swapped","resource_key":0},"id_key":"id","id_value":"<id-18>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.swapped[1]: Refreshing state... [id=<id-19>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.swapped[1]","module":"","resource":"terraform_data.swapped[1]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"swapped","resource_key":1},"id_key":"id","id_value":"<id-19>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.swapped[1]: Refresh complete [id=<id-19>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.swapped[1]","module":"","resource":"terraform_data.swapped[1]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"swapped","resource_key":1},"id_key":"id","id_value":"<id-19>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.unchanged: Refreshing state... [id=<id-20>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.unchanged","module":"","resource":"terraform_data.unchanged","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unchanged","resource_key":null},"id_key":"id","id_value":"<id-20>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.unchanged: Refresh complete [id=<id-20>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.unchanged","module":"","resource":"terraform_data.unchanged","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"unchanged","resource_key":null},"id_key":"id","id_value":"<id-20>"},"type":"refresh_complete"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-6
  - run: tofu init -input=false -no-color
    in: <root>/cases/provisioner-in-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/provisioner-in-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db[0]","module":"","resource":"terraform_data.db[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.plain: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.plain","module":"","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-7 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-21>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"plain","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-22>","input":{"value":0,"type":"number"},"output":{"value":0,"type":"number"},"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/provisioner-in-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.plain: Refreshing state... [id=<id-22>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.plain","module":"","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"id_key":"id","id_value":"<id-22>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.plain: Refresh complete [id=<id-22>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.plain","module":"","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"id_key":"id","id_value":"<id-22>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db[0]: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db[0]","module":"","resource":"terraform_data.db[0]","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":0},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.plain: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.plain","module":"","resource":"terraform_data.plain","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"plain","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-7
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/provisioner-in-json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db[0]","mode":"managed","type":"terraform_data","name":"db","index":0,"provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"overridden","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-22>","input":"1","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db[0]","mode":"managed","type":"terraform_data","name":"db","index":0,"provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"overridden","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-22>","input":0,"output":0,"triggers_replace":null},"after":{"id":"<id-22>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-22>","input":0,"output":0,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"constant_value":"overridden"}},"schema_version":0,"count_expression":{"constant_value":"${var.next}","references":["var.next"]}},{"address":"terraform_data.plain","mode":"managed","type":"terraform_data","name":"plain","provider_config_key":"terraform","expressions":{"input":{"constant_value":"${var.next}","references":["var.next"]}},"schema_version":0}],"variables":{"next":{"default":0}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/removed-and-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/removed-and-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.gone: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.gone","module":"","resource":"terraform_data.gone","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"gone","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-8 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-23>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"gone","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-24>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/removed-and-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.gone: Refreshing state... [id=<id-24>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.gone","module":"","resource":"terraform_data.gone","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"gone","resource_key":null},"id_key":"id","id_value":"<id-24>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.gone: Refresh complete [id=<id-24>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.gone","module":"","resource":"terraform_data.gone","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"gone","resource_key":null},"id_key":"id","id_value":"<id-24>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.gone: Plan to delete","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.gone","module":"","resource":"terraform_data.gone","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"gone","resource_key":null},"action":"delete","reason":"delete_because_no_resource_config"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-8
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/removed-and-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"root_module":{}},"resource_changes":[{"address":"terraform_data.gone","mode":"managed","type":"terraform_data","name":"gone","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete"],"before":{"id":"<id-24>","input":null,"output":null,"triggers_replace":null},"after":null,"after_unknown":{},"before_sensitive":{},"after_sensitive":false},"action_reason":"delete_because_no_resource_config"}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.gone","mode":"managed","type":"terraform_data","name":"gone","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-24>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"root_module":{}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/removed-without-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/removed-without-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-3 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-9 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-25>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-26>","input":{"value":"0","type":"string"},"output":{"value":"0","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/removed-without-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-26>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-26>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-26>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-26>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-9
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/removed-without-delete
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-26>","input":"1","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-26>","input":"0","output":"0","triggers_replace":null},"after":{"id":"<id-26>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-26>","input":"0","output":"0","triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"references":["var.next"]}},"schema_version":0}],"variables":{"next":{"default":"0"}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/unknown-in-replace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - counted in outer
      - counted.inner in outer/inner
      - keyed in ../../modules/db

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/unknown-in-replace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"terraform_data.replaced: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.replaced","module":"","resource":"terraform_data.replaced","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.source: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.source","module":"","resource":"terraform_data.source","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"source","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-10 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-27>","outputs":{},"resources":[{"mode":"data","type":"terraform_remote_state","name":"network","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"backend":"local","config":{"value":{"path":"../../network.json"},"type":["object",{"path":"string"}]},"defaults":{"value":{"file":"../../files/named-by-data.txt","flag":true},"type":["object",{"file":"string","flag":"bool"}]},"outputs":{"value":{"count":1,"file":"../../files/named-by-data.txt","first":"left out","flag":true,"key":"a","region":"south","second":"left out","third":"left out"},"type":["object",{"count":"number","file":"string","first":"string","flag":"bool","key":"string","region":"string","second":"string","third":"string"}]},"workspace":null},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"below_a_scalar","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-28>","input":{"value":"","type":"string"},"output":{"value":"","type":"string"},"triggers_replace":null},"sensitive_attributes":[],"dependencies":["data.terraform_remote_state.network"]}]},{"mode":"managed","type":"terraform_data","name":"reader","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-29>","input":{"value":29,"type":"number"},"output":{"value":29,"type":"number"},"triggers_replace":null},"sensitive_attributes":[],"dependencies":["data.terraform_remote_state.network"]}]},{"mode":"managed","type":"terraform_data","name":"replaced","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-30>","input":null,"output":null,"triggers_replace":{"value":"0","type":"string"}},"sensitive_attributes":[],"dependencies":["terraform_data.source"]}]},{"mode":"managed","type":"terraform_data","name":"source","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-31>","input":{"value":"0","type":"string"},"output":{"value":"0","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]},{"module":"module.keyed[\"a\"]","mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-32>","input":null,"output":null,"triggers_replace":null},"sensitive_attributes":[],"dependencies":["data.terraform_remote_state.network"]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/unknown-in-replace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refreshing...","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read"},"type":"apply_start"}
      {"@level":"info","@message":"data.terraform_remote_state.network: Refresh complete after <took>","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"data.terraform_remote_state.network","module":"","resource":"data.terraform_remote_state.network","implied_provider":"terraform","resource_type":"terraform_remote_state","resource_name":"network","resource_key":null},"action":"read","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"info","@message":"module.keyed[\"a\"].terraform_data.db: Refreshing state... [id=<id-32>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.keyed[\"a\"].terraform_data.db","module":"module.keyed[\"a\"]","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-32>"},"type":"refresh_start"}
      {"@level":"info","@message":"module.keyed[\"a\"].terraform_data.db: Refresh complete [id=<id-32>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"module.keyed[\"a\"].terraform_data.db","module":"module.keyed[\"a\"]","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-32>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.below_a_scalar: Refreshing state... [id=<id-28>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.below_a_scalar","module":"","resource":"terraform_data.below_a_scalar","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"below_a_scalar","resource_key":null},"id_key":"id","id_value":"<id-28>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.below_a_scalar: Refresh complete [id=<id-28>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.below_a_scalar","module":"","resource":"terraform_data.below_a_scalar","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"below_a_scalar","resource_key":null},"id_key":"id","id_value":"<id-28>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.reader: Refreshing state... [id=<id-29>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader","module":"","resource":"terraform_data.reader","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":null},"id_key":"id","id_value":"<id-29>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.reader: Refresh complete [id=<id-29>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.reader","module":"","resource":"terraform_data.reader","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"reader","resource_key":null},"id_key":"id","id_value":"<id-29>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.replaced: Refreshing state... [id=<id-30>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.replaced","module":"","resource":"terraform_data.replaced","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced","resource_key":null},"id_key":"id","id_value":"<id-30>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.replaced: Refresh complete [id=<id-30>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.replaced","module":"","resource":"terraform_data.replaced","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced","resource_key":null},"id_key":"id","id_value":"<id-30>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.source: Refreshing state... [id=<id-31>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.source","module":"","resource":"terraform_data.source","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"source","resource_key":null},"id_key":"id","id_value":"<id-31>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.source: Refresh complete [id=<id-31>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.source","module":"","resource":"terraform_data.source","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"source","resource_key":null},"id_key":"id","id_value":"<id-31>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.replaced: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.replaced","module":"","resource":"terraform_data.replaced","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"replaced","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.source: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.source","module":"","resource":"terraform_data.source","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"source","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 1 to change, 1 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":1,"import":0,"remove":1,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-10
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/unknown-in-replace
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"command":{"value":"cd ../../scripts"},"next":{"value":"1"},"parent":{"value":".."},"spaces":{"value":"../../files/with space's.txt"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.below_a_scalar","mode":"managed","type":"terraform_data","name":"below_a_scalar","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-28>","input":"","output":"","triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-29>","input":29,"output":29,"triggers_replace":null},"sensitive_values":{}},{"address":"terraform_data.replaced","mode":"managed","type":"terraform_data","name":"replaced","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null},"sensitive_values":{}},{"address":"terraform_data.source","mode":"managed","type":"terraform_data","name":"source","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-31>","input":"1","triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.keyed[\"a\"].terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-32>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{}}],"address":"module.keyed[\"a\"]"}]}},"resource_changes":[{"address":"terraform_data.below_a_scalar","mode":"managed","type":"terraform_data","name":"below_a_scalar","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-28>","input":"","output":"","triggers_replace":null},"after":{"id":"<id-28>","input":"","output":"","triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-29>","input":29,"output":29,"triggers_replace":null},"after":{"id":"<id-29>","input":29,"output":29,"triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}},{"address":"terraform_data.replaced","mode":"managed","type":"terraform_data","name":"replaced","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-30>","input":null,"output":null,"triggers_replace":"0"},"after":{"input":null,"output":null},"after_unknown":{"id":true,"triggers_replace":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"},{"address":"terraform_data.source","mode":"managed","type":"terraform_data","name":"source","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-31>","input":"0","output":"0","triggers_replace":null},"after":{"id":"<id-31>","input":"1","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}},{"address":"module.keyed[\"a\"].terraform_data.db","module_address":"module.keyed[\"a\"]","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["no-op"],"before":{"id":"<id-32>","input":null,"output":null,"triggers_replace":null},"after":{"id":"<id-32>","input":null,"output":null,"triggers_replace":null},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"backend":"local","config":{"path":"../../network.json"},"defaults":{"file":"../../files/named-by-data.txt","flag":true},"outputs":{"count":1,"file":"../../files/named-by-data.txt","first":"left out","flag":true,"key":"a","region":"south","second":"left out","third":"left out"},"workspace":null},"sensitive_values":{"config":{},"defaults":{},"outputs":{}}},{"address":"terraform_data.below_a_scalar","mode":"managed","type":"terraform_data","name":"below_a_scalar","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-28>","input":"","output":"","triggers_replace":null},"sensitive_values":{},"depends_on":["data.terraform_remote_state.network"]},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-29>","input":29,"output":29,"triggers_replace":null},"sensitive_values":{},"depends_on":["data.terraform_remote_state.network"]},{"address":"terraform_data.replaced","mode":"managed","type":"terraform_data","name":"replaced","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-30>","input":null,"output":null,"triggers_replace":"0"},"sensitive_values":{},"depends_on":["terraform_data.source"]},{"address":"terraform_data.source","mode":"managed","type":"terraform_data","name":"source","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-31>","input":"0","output":"0","triggers_replace":null},"sensitive_values":{}}],"child_modules":[{"resources":[{"address":"module.keyed[\"a\"].terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-32>","input":null,"output":null,"triggers_replace":null},"sensitive_values":{},"depends_on":["data.terraform_remote_state.network"]}],"address":"module.keyed[\"a\"]"}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.below_a_scalar","mode":"managed","type":"terraform_data","name":"below_a_scalar","provider_config_key":"terraform","expressions":{"input":{"references":["data.terraform_remote_state.network.outputs.flag.absent","data.terraform_remote_state.network.outputs.flag","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]}},"schema_version":0},{"address":"terraform_data.reader","mode":"managed","type":"terraform_data","name":"reader","provider_config_key":"terraform","expressions":{"input":{"references":["data.terraform_remote_state.network.outputs.file","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]}},"schema_version":0},{"address":"terraform_data.replaced","mode":"managed","type":"terraform_data","name":"replaced","provider_config_key":"terraform","expressions":{"triggers_replace":{"references":["terraform_data.source.output","terraform_data.source"]}},"schema_version":0},{"address":"terraform_data.source","mode":"managed","type":"terraform_data","name":"source","provider_config_key":"terraform","expressions":{"input":{"references":["var.next"]}},"schema_version":0},{"address":"data.terraform_remote_state.network","mode":"data","type":"terraform_remote_state","name":"network","provider_config_key":"terraform","expressions":{"backend":{"constant_value":"local"},"config":{"constant_value":{"path":"../../network.json"}},"defaults":{}},"schema_version":0}],"module_calls":{"counted":{"source":"./outer","expressions":{"passed":{"references":["data.terraform_remote_state.network.outputs.second","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]},"shown":{"references":["data.terraform_remote_state.network.outputs.third","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]},"unused":{"references":["data.terraform_remote_state.network.outputs.first","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]}},"count_expression":{"references":["data.terraform_remote_state.network.outputs.count","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]},"module":{"outputs":{"unread":{"expression":{"references":["var.shown"]}}},"module_calls":{"inner":{"source":"./inner","expressions":{"unused":{"references":["var.passed"]}},"module":{"variables":{"unused":{"required":true}}}}},"variables":{"passed":{"required":true},"shown":{"required":true},"unused":{"required":true}}}},"keyed":{"source":"../../modules/db","for_each_expression":{"references":["data.terraform_remote_state.network.outputs.key","data.terraform_remote_state.network.outputs","data.terraform_remote_state.network"]},"module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","schema_version":0}]}}},"variables":{"command":{"default":"cd ../../scripts"},"next":{"default":"0"},"parent":{"default":".."},"spaces":{"default":"../../files/with space's.txt"}}}},"relevant_attributes":[{"resource":"data.terraform_remote_state.network","attribute":["outputs","third"]},{"resource":"terraform_data.source","attribute":["output"]}],"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/unknown-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/unknown-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.twice: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.twice","module":"","resource":"terraform_data.twice","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"twice","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan>!tfstate: &file-11 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-33>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-34>","input":null,"output":null,"triggers_replace":{"value":"0","type":"string"}},"sensitive_attributes":[]}]},{"mode":"managed","type":"terraform_data","name":"twice","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-35>","input":null,"output":null,"triggers_replace":{"value":"0","type":"string"}},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/unknown-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-34>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-34>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-34>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-34>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.twice: Refreshing state... [id=<id-35>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.twice","module":"","resource":"terraform_data.twice","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"twice","resource_key":null},"id_key":"id","id_value":"<id-35>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.twice: Refresh complete [id=<id-35>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.twice","module":"","resource":"terraform_data.twice","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"twice","resource_key":null},"id_key":"id","id_value":"<id-35>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.twice: Plan to replace","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.twice","module":"","resource":"terraform_data.twice","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"twice","resource_key":null},"action":"replace","reason":"cannot_update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 2 to add, 0 to change, 2 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":2,"change":0,"import":0,"remove":2,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-11
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/unknown-path
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":"1"},"sensitive_values":{}},{"address":"terraform_data.twice","mode":"managed","type":"terraform_data","name":"twice","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":null,"output":null,"triggers_replace":"1"},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-34>","input":null,"output":null,"triggers_replace":"0"},"after":{"input":null,"output":null,"triggers_replace":"1"},"after_unknown":{"id":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"},{"address":"terraform_data.twice","mode":"managed","type":"terraform_data","name":"twice","provider_name":"terraform.io/builtin/terraform","change":{"actions":["delete","create"],"before":{"id":"<id-35>","input":null,"output":null,"triggers_replace":"0"},"after":{"input":null,"output":null,"triggers_replace":"1"},"after_unknown":{"id":true},"before_sensitive":{},"after_sensitive":{},"replace_paths":[["triggers_replace"]]},"action_reason":"replace_because_cannot_update"}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-34>","input":null,"output":null,"triggers_replace":"0"},"sensitive_values":{}},{"address":"terraform_data.twice","mode":"managed","type":"terraform_data","name":"twice","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-35>","input":null,"output":null,"triggers_replace":"0"},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"expressions":{"triggers_replace":{"references":["var.next"]}},"schema_version":0},{"address":"terraform_data.twice","mode":"managed","type":"terraform_data","name":"twice","provider_config_key":"terraform","provisioners":[{"type":"local-exec","expressions":{"command":{}}}],"expressions":{"triggers_replace":{"references":["var.next"]}},"schema_version":0}],"variables":{"next":{"default":"0"}}}},"timestamp":"<time>","errored":false}
  - run: tofu init -input=false -no-color
    in: <root>/cases/value-names-parent
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/value-names-parent
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-3
    wrote:
      <plan>!tfstate: &file-12 |
        {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-36>","outputs":{},"resources":[{"mode":"managed","type":"terraform_data","name":"db","provider":"provider[\"terraform.io/builtin/terraform\"]","instances":[{"schema_version":0,"attributes":{"id":"<id-37>","input":{"value":"","type":"string"},"output":{"value":"","type":"string"},"triggers_replace":null},"sensitive_attributes":[]}]}],"check_results":null}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/cases/value-names-parent
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.db: Refreshing state... [id=<id-37>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-37>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.db: Refresh complete [id=<id-37>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"id_key":"id","id_value":"<id-37>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.db: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
    wrote:
      <plan-refreshed>!tfstate: *file-12
  - run: tofu show -json <plan-refreshed>
    in: <root>/cases/value-names-parent
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"next":{"value":"1"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-37>","input":"..","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-37>","input":"","output":"","triggers_replace":null},"after":{"id":"<id-37>","input":"..","triggers_replace":null},"after_unknown":{"output":true},"before_sensitive":{},"after_sensitive":{}}}],"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-37>","input":"","output":"","triggers_replace":null},"sensitive_values":{}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"references":["var.next"]}},"schema_version":0}],"variables":{"next":{"default":"0"}}}},"timestamp":"<time>","errored":false}

format: 2
scenario: diff-masking
description: The tool's diff prints a string of many lines, with secrets that colours or YAML's folding have taken apart. The word `hide` must not be in the diff. Other stacks fail before the tool can print one. A stack without a state has no key, but its hash covers the output that it reads, and a job that has a key accepts such a hash.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:637328efe037464fc23e33301623990171085a6e94a6f045bec84bdf07795b40
scenario_digest: sha256:45fd992090c5bf60969c3623b2a2ebaf
steps:
- diff: diff
  files:
    destroyed/main.tf: ''
    lines/main.tf: |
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
    not-initialised/main.tf: |-
      module "missing" { source = "./missing" }
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    sluiceway.yaml: |
      stacks:
      - path: lines
        tool: opentofu
        options:
          localState: true
        set:
          secrets:
            env: SECRETS
            secret: true
      - path: destroyed
        tool: opentofu
        options:
          localState: true
        destroy: true
      - path: not-initialised
        tool: opentofu
        options:
          localState: true
      - path: unset
        tool: opentofu
        options:
          localState: true
        set:
          tag:
            env: UNSET
    unset/main.tf: |-
      variable "tag" {}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }
  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/lines
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |2

      Initializing the backend...

      Initializing provider plugins...
      - terraform.io/builtin/terraform is built in to OpenTofu

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=<set>
    in: <root>/lines
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.lines: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.lines","module":"","resource":"terraform_data.lines","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"lines","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"word":{"sensitive":true,"action":"create"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=<set>
    in: <root>/lines
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: tofu show -json -var-file=<set> <plan-refreshed>
    in: <root>/lines
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"secrets":{"value":"hide-whole\nhide-whole-and-hide-more\nhide-first hide-last\nnot-folded because-absent\n"}},"planned_values":{"outputs":{"word":{"sensitive":true,"type":"string","value":"lamp"}},"root_module":{"resources":[{"address":"terraform_data.lines","mode":"managed","type":"terraform_data","name":"lines","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"colour around \u001b[32mhide-whole\u001b[0m stays\ncolour inside hide-\u001b[7mwh\u001b[0mole stays\ncolour inside, after a shorter secret hide-whole-and-\u001b[7mhide\u001b[0m-more stays\nonly colours set a word apart, after hide-\u001b[7mwhole: \u001b[31mold\u001b[32mlamp\u001b[0mnew stays\ncolour without a secret \u001b[32mstays\u001b[0m\nfolded after column 80 ................................... hide-first\nnot folded in column 80 ................................. not-folded\n  \nhide-last not-folded because-absent are two secrets","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.lines","mode":"managed","type":"terraform_data","name":"lines","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"colour around \u001b[32mhide-whole\u001b[0m stays\ncolour inside hide-\u001b[7mwh\u001b[0mole stays\ncolour inside, after a shorter secret hide-whole-and-\u001b[7mhide\u001b[0m-more stays\nonly colours set a word apart, after hide-\u001b[7mwhole: \u001b[31mold\u001b[32mlamp\u001b[0mnew stays\ncolour without a secret \u001b[32mstays\u001b[0m\nfolded after column 80 ................................... hide-first\nnot folded in column 80 ................................. not-folded\n  \nhide-last not-folded because-absent are two secrets","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"word":{"actions":["create"],"before":null,"after":"lamp","after_unknown":false,"before_sensitive":true,"after_sensitive":true}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"word":{"sensitive":true,"value":"lamp","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"word":{"sensitive":true,"expression":{"constant_value":"lamp"}}},"resources":[{"address":"terraform_data.lines","mode":"managed","type":"terraform_data","name":"lines","provider_config_key":"terraform","expressions":{"input":{}},"schema_version":0}],"variables":{"secrets":{"required":true,"sensitive":true}}}},"timestamp":"<time>","errored":false}
  - run: tofu show -no-color -var-file=<set> <plan-refreshed>
    in: <root>/lines
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: "\
      \n\
      OpenTofu used the selected providers to generate the following execution\n\
      plan. Resource actions are indicated with the following symbols:\n\
      \  + create\n\
      \n\
      OpenTofu will perform the following actions:\n\
      \n\
      \  # terraform_data.lines will be created\n\
      \  + resource \"terraform_data\" \"lines\" {\n\
      \      + id     = (known after apply)\n\
      \      + input  = <<-EOT\n\
      \            colour around \e[32mhide-whole\e[0m stays\n\
      \            colour inside hide-\e[7mwh\e[0mole stays\n\
      \            colour inside, after a shorter secret hide-whole-and-\e[7mhide\e[0m-more stays\n\
      \            only colours set a word apart, after hide-\e[7mwhole: \e[31mold\e[32mlamp\e[0mnew stays\n\
      \            colour without a secret \e[32mstays\e[0m\n\
      \            folded after column 80 ................................... hide-first\n\
      \            not folded in column 80 ................................. not-folded\n\
      \              \n\
      \            hide-last not-folded because-absent are two secrets\n\
      \        EOT\n\
      \      + output = (known after apply)\n\
      \    }\n\
      \n\
      Plan: 1 to add, 0 to change, 0 to destroy.\n\
      \n\
      Changes to Outputs:\n\
      \  + word = (sensitive value)\n"
  - run: tofu init -input=false -no-color
    in: <root>/not-initialised
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |2

      Initializing the backend...
      Initializing modules...
      - missing in 
    stderr: |2+

      Error: Unreadable module directory

      Unable to evaluate directory symlink: lstat missing: no such file or
      directory


      Error: Unreadable module directory

      The directory  could not be read for module "missing" at main.tf:1.

- deploy: deploy
  files:
    job.env: ''
    reader/main.tf: |
      variable "host" {}
      resource "terraform_data" "host" { input = "${var.host} with q7z" }
    sluiceway.yaml: |
      stacks:
        - {path: source, tool: opentofu, envFile: job.env, options: {localState: true}}
        - {path: reader, tool: opentofu, options: {localState: true}, set: {host: {stack: source, output: host}}}
    source/main.tf: |-
      output "host" { value = "db" }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init-2 |2

      Initializing the backend...

      Initializing provider plugins...

      OpenTofu has been successfully initialized!
  - run: tofu plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed>
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"host":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"outputs":{"host":{"sensitive":false,"type":"string","value":"db"}},"root_module":{}},"output_changes":{"host":{"actions":["create"],"before":null,"after":"db","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"host":{"sensitive":false,"value":"db","type":"string"}},"root_module":{}}},"configuration":{"root_module":{"outputs":{"host":{"expression":{"constant_value":"db"}}}}},"timestamp":"<time>","errored":false}
  - run: tofu apply -input=false -no-color -json -lock-timeout=5m <plan-refreshed>
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"Apply complete! Resources: 0 added, 0 changed, 0 destroyed.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"forget":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"host":{"sensitive":false,"type":"string","value":"db"}},"type":"outputs"}
- preview: preview
  files:
    source/pin.tf: |
      output "pin" {
        value     = " q7z "
        sensitive = true
      }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init-2
  - run: tofu state pull
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |+
      {"version":4,"terraform_version":"1.12.6","serial":1,"lineage":"<id-1>","outputs":{"host":{"value":"db","type":"string"},"pin":{"value":" q7z ","type":"string","sensitive":true}},"resources":[],"check_results":null}

  - run: tofu init -input=false -no-color -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.host: Plan to create","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.host","module":"","resource":"terraform_data.host","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"host","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=<set>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: tofu show -json -var-file=<set> <plan-refreshed>
    in: <root>/reader
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","variables":{"host":{"value":"db"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.host","mode":"managed","type":"terraform_data","name":"host","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"db with q7z","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.host","mode":"managed","type":"terraform_data","name":"host","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"db with q7z","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.host","mode":"managed","type":"terraform_data","name":"host","provider_config_key":"terraform","expressions":{"input":{"references":["var.host"]}},"schema_version":0}],"variables":{"host":{"required":true}}}},"timestamp":"<time>","errored":false}
- preview: env-file
  files:
    source/pin.tf: null
    source/removed.tf: |-
      resource "terraform_data" "a" { input = { kept = 1 } }
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: tofu init -input=false -no-color
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: tofu plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.a: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.a","module":"","resource":"terraform_data.a","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"a","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"host":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu plan -input=false -no-color -json -lock=false -out=<plan-refreshed>
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"OpenTofu 1.12.6","@module":"tofu.ui","@timestamp":"<time>","tofu":"1.12.6","type":"version","ui":"1.2"}
      {"@level":"info","@message":"terraform_data.a: Refreshing state... [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.a","module":"","resource":"terraform_data.a","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"a","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_start"}
      {"@level":"info","@message":"terraform_data.a: Refresh complete [id=<id-2>]","@module":"tofu.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.a","module":"","resource":"terraform_data.a","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"a","resource_key":null},"id_key":"id","id_value":"<id-2>"},"type":"refresh_complete"}
      {"@level":"info","@message":"terraform_data.a: Plan to update","@module":"tofu.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.a","module":"","resource":"terraform_data.a","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"a","resource_key":null},"action":"update"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 0 to add, 1 to change, 0 to destroy.","@module":"tofu.ui","@timestamp":"<time>","changes":{"add":0,"change":1,"import":0,"remove":0,"forget":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"tofu.ui","@timestamp":"<time>","outputs":{"host":{"sensitive":false,"action":"noop"}},"type":"outputs"}
  - run: tofu show -json <plan-refreshed>
    in: <root>/source
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.12.6","planned_values":{"outputs":{"host":{"sensitive":false,"type":"string","value":"db"}},"root_module":{"resources":[{"address":"terraform_data.a","mode":"managed","type":"terraform_data","name":"a","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"kept":1},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.a","mode":"managed","type":"terraform_data","name":"a","provider_name":"terraform.io/builtin/terraform","change":{"actions":["update"],"before":{"id":"<id-2>","input":{"kept":1,"removed":"hide-removed"},"output":{"kept":1,"removed":"hide-removed"},"triggers_replace":null},"after":{"id":"<id-2>","input":{"kept":1},"triggers_replace":null},"after_unknown":{"input":{},"output":true},"before_sensitive":{"input":{},"output":{}},"after_sensitive":{"input":{},"output":{}}}}],"output_changes":{"host":{"actions":["no-op"],"before":"db","after":"db","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.12.6","values":{"outputs":{"host":{"sensitive":false,"value":"db","type":"string"}},"root_module":{"resources":[{"address":"terraform_data.a","mode":"managed","type":"terraform_data","name":"a","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"id":"<id-2>","input":{"kept":1,"removed":"hide-removed"},"output":{"kept":1,"removed":"hide-removed"},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"host":{"expression":{"constant_value":"db"}}},"resources":[{"address":"terraform_data.a","mode":"managed","type":"terraform_data","name":"a","provider_config_key":"terraform","expressions":{"input":{"constant_value":{"kept":1}}},"schema_version":0}]}},"timestamp":"<time>","errored":false}

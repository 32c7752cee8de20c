format: 2
scenario: secrets
description: Inputs that are made from a file that SOPS encrypted with a throwaway key, and values in Terragrunt's errors. Each input and each unit is a case that its name describes.
repository: octo-org/shop
cluster: none
versions: {terragrunt: v1.0.6}
digest: sha256:6a2f896374930798c1595977876ca814ceeac12ee93d0789014e294bb34d77e3
scenario_digest: sha256:909a539f402554cb18867bb727baf042
steps:
- preview: preview
  files:
    cases/error-in-locals/terragrunt.hcl: |
      locals {
        word   = "CANARY-secret-word"
        number = tonumber(local.word)
      }
    cases/errors/terragrunt.hcl: |
      locals {
        first  = "CANARY-secret-first"
        second = "CANARY-secret-second"
        list   = ["CANARY-secret-key", "CANARY-secret-key"]
      }
      inputs = {
        two_values         = "${local.first}${local.second}" + 1
        quotes_parameter   = tonumber(local.first)
        quotes_result      = jsondecode(local.second)
        quotes_key         = { for item in local.list : item => 1 }
        harmless_parameter = file("absent.txt")
        harmless_function  = find_in_parent_folders("absent.hcl")
      }
    cases/inputs/main.tf: |
      variable "direct" {}
      variable "chained" {}
      variable "from_include" {}
      variable "all_locals" {}
      variable "plain" {}
      variable "word" {}
      variable "in_list" {}
      variable "split" {}
      variable "in_object" {}
      variable "computed_key" {}
      variable "no_literal" {}
      variable "not_json" {}
      variable "nested_merge" {}
      variable "password" {}
      variable "hosts" {}
      variable "bundled" {}
      variable "in_a_local" {}
      variable "plain_in_a_local" {}
      variable "via_all" {}
      resource "terraform_data" "all" {
        input = {
          direct = var.direct
          chained = var.chained
          from_include = var.from_include
          all_locals = var.all_locals
          plain = var.plain
          word = var.word
          in_list = var.in_list
          split = var.split
          in_object = var.in_object
          computed_key = var.computed_key
          no_literal = var.no_literal
          not_json = var.not_json
          nested_merge = var.nested_merge
          from_file = var.password
          hosts = var.hosts
          bundled = var.bundled
          in_a_local = var.in_a_local
          plain_in_a_local = var.plain_in_a_local
          via_all = var.via_all
        }
      }
    cases/inputs/secrets.yaml: |
      password: ENC[AES256_GCM,data:doj+pRhuCIqV9++2RW/MdZNQ9kj9zQ==,iv:mj7Xi+mcKAJjhvKjQLy8gOeC9xmsxfIEncjsjDU4f8Q=,tag:1MbRQZ5xJx0JF3t2rAd1GA==,type:str]
      hosts:
          - ENC[AES256_GCM,data:H99q5Jl02Zr17YrXCrT6cj33ms0=,iv:L4mC9+VJuDkMTRjYH6JYb9ftZ8ODPDZs+BVDHu9vK7E=,tag:5YxFu/EwQ582ac74P91SVQ==,type:str]
          - ENC[AES256_GCM,data:4XKWV3lALKCzcK+ieoSlQNC4O2k=,iv:KfaqJVu1RTwBHGbsit/2H/7XFue+Uk3gQ0CWmOv429w=,tag:iXwDcp6TyAZB08yKDZVBtg==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBYZHkvVlFJczhqMHBlMURP
                  SWhlTUFKTmNUTEVVVngvRHFUaFY1Um1LOEU0ClF5MmlZVHIwT2tCbWhNRVd5d2p0
                  dW1YVTlTWEphbUR0bXNRVy84Y25RTHcKLS0tIG5GeUhIbTFwclpFY0EzbjJpWnNn
                  NEV5azhYcEJwNG9Hb1MwMTQyOXU3UEkKaWgtSPOe5grPe37uy27p38DzXorwHQGc
                  ze4v+Lrb2Z9YgXipVRu2joGzrVskBJTWaRUA3uFfWMTwqvmtMs9QNQ==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1mk90sqqnn5e9zeqgpej8pl8k40s02j8wg20f2jvmzguegcj80dksw42qaw
          lastmodified: "2026-12-26T19:11:59Z"
          mac: ENC[AES256_GCM,data:ApMOxixuvviz3rywzu+gasrBjMUM9bz1j04bU0ICY0DKw9RGlrpUFMewNjXBDCvCXA/Yrq8wvWUTLFj+U2l008rd4EerL+kaipBWSLcE0ZHxson4m5OyevWxvICL7QViciimW+zhMzo3tIbWbfGC/eqmn/8INkG8quryQl+48oQ=,iv:emhw9N71rhceAQxT6/oCXZsbRmKd7vi0BN38xPHKgLc=,tag:5Yxk79KPLA4CTSPLtjhwUQ==,type:str]
          unencrypted_suffix: _unencrypted
          version: 3.13.1
    cases/inputs/terragrunt.hcl: |
      include "common" {
        path   = "../../common.hcl"
        expose = true
      }
      locals {
        file    = yamldecode(sops_decrypt_file("secrets.yaml"))
        size    = length(local.file.password)
        second  = local.size + 1
        renamed = length(include.common.locals.token)
        bundled = ["derived-a-${local.size}", "derived-b-${local.size}"]
        bundle  = { bundled = local.bundled, in_a_local = "derived-o-${local.size}", plain_in_a_local = "plain-too" }
        common  = include.common.locals
        word    = "plain-local"
        public  = lower(local.word)
      }
      inputs = merge(local.file, local.bundle, include.common.locals, merge({ nested_merge = "derived-c-${local.size}" }),
        merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge(merge({ deep_merge = "derived-s-${local.size}" }))))))))))))))))))), {
        direct       = "direct-${length(sops_decrypt_file("secrets.yaml"))}"
        chained      = "derived-d-${local.second}"
        from_include = "derived-e-${local.renamed}"
        all_locals   = "all-locals-${length(include.common.locals)}"
        via_all      = "derived-p-${length(local.common.token)}"
        indexed      = { a = "derived-q-${local.size}" }["a"]
        converted    = tomap({ name = "beside-a-secret", value = "derived-r-${local.size}" })
        plain        = upper(local.public)
        word         = "local"
        version      = "key-of-sops-itself"
        in_list      = ["plain-item", "derived-f-${local.size}"]
        split        = split(",", "derived-g-${local.size},made-with-it")
        in_object    = { name = "plain-entry", value = "derived-h-${local.size}" }
        computed_key = { name = "beside-a-computed-key", (local.public) = "derived-i-${local.size}" }
        with_signs   = { a: "plain-colon", b = 1 == 1 ? "plain-branch" : "other", c = 1 >= 1 ? "derived-n-${local.size}" : "" }
        no_literal   = tomap({ value = "derived-j-${local.size}" })
        not_json     = "[derived-k-${local.size}"
        # Only 20 levels are followed. Below that, all of a value is secret.
        deep   = [[[[[[[[[[[[[[[[[[[["plain-at-depth-20", "derived-l-${local.size}"]]]]]]]]]]]]]]]]]]]]
        deeper = [[[[[[[[[[[[[[[[[[[[["hidden-at-depth-21", "derived-m-${local.size}"]]]]]]]]]]]]]]]]]]]]]
      })
    cases/json/terragrunt.hcl.json: |
      {"include": {"root": {"path": "${find_in_parent_folders(\"root.hcl\")}"}},
       "inputs": {"name": "json-${length(sops_decrypt_file(\"../inputs/secrets.yaml\"))}", "parent": "plain"}}
    common.hcl: |
      locals {
        token  = upper(yamldecode(sops_decrypt_file("${get_terragrunt_dir()}/secrets.yaml")).password)
        again  = try(sops_decrypt_file("secrets.yaml"), "")
        absent = try(sops_decrypt_file(get_env("ABSENT")), "")
      }
      remote_state {
        backend  = "local"
        generate = { path = "backend.tf", if_exists = "overwrite" }
        config   = { path = "${get_terragrunt_dir()}/own.tfstate" }
      }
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
    sluiceway.yaml: |
      stacks:
      - path: cases/*
        tool: terragrunt
  commands:
  - run: terragrunt --version
    stdout: |
      terragrunt version latest
  - run: tofu -version
    in: <root>/cases/error-in-locals
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    exit: null
    stderr: |-
      tofu: not found on PATH
  - run: terraform -version
    in: <root>/cases/error-in-locals
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      Terraform v1.15.5
      on linux_amd64
  - run: terragrunt run -- init
    in: <root>/cases/error-in-locals
    exit: 1
    stdout: &run |2

      ==> file <==
    stderr: |+
      Error: Invalid function argument
        on <root>/cases/error-in-locals/terragrunt.hcl line 3, in locals:
         3:   number = tonumber(local.word)
      with 
      local.word as "CANARY-secret-word"
      .
      Invalid value for "v" parameter: cannot convert "CANARY-secret-word" to number; given string must be a decimal representation of a number.
      error occurred:

      * <root>/cases/error-in-locals/terragrunt.hcl:3,21-31: Invalid function argument; Invalid value for "v" parameter: cannot convert "CANARY-secret-word" to number; given string must be a decimal representation of a number.

  - run: terragrunt run -- init
    in: <root>/cases/errors
    exit: 1
    stdout: *run
    stderr: |+
      Error: Invalid operand
        on <root>/cases/errors/terragrunt.hcl line 7:
         7:   two_values         = "${local.first}${local.second}" + 1
      with 
      local.first as "CANARY-secret-first"
      ,
           
      local.second as "CANARY-secret-second"
      .
      Unsuitable value for left operand: a number is required.
      Error: Invalid function argument
        on <root>/cases/errors/terragrunt.hcl line 8:
         8:   quotes_parameter   = tonumber(local.first)
      with 
      local.first as "CANARY-secret-first"
      .
      Invalid value for "v" parameter: cannot convert "CANARY-secret-first" to number; given string must be a decimal representation of a number.
      Error: Error in function call
        on <root>/cases/errors/terragrunt.hcl line 9:
         9:   quotes_result      = jsondecode(local.second)
      with 
      local.second as "CANARY-secret-second"
      .
      Call to function "jsondecode" failed: invalid character 'C' looking for beginning of value.
      Error: Duplicate object key
        on <root>/cases/errors/terragrunt.hcl line 10:
        10:   quotes_key         = { for item in local.list : item => 1 }
      with 
      item as "CANARY-secret-key"
      .
      Two different items produced the key "CANARY-secret-key" in this 'for' expression. If duplicates are expected, use the ellipsis (...) after the value expression to enable grouping by key.
      Error: Invalid function argument
        on <root>/cases/errors/terragrunt.hcl line 11:
        11:   harmless_parameter = file("absent.txt")
      Invalid value for "path" parameter: no file exists at <root>/cases/errors/absent.txt; this function works only with files that are distributed as part of the configuration source code, so if this file will be created by a resource in this configuration you must instead obtain this result from an attribute of that resource.
      Error: Error in function call
        on <root>/cases/errors/terragrunt.hcl line 12:
        12:   harmless_function  = find_in_parent_folders("absent.hcl")
      Call to function "find_in_parent_folders" failed: ParentFileNotFoundError: Could not find a absent.hcl in any of the parent folders of <root>/cases/errors/terragrunt.hcl. Cause: Traversed all the way to the root..
      2 errors occurred:

      * <root>/cases/errors/terragrunt.hcl:7,24-55: Invalid operand; Unsuitable value for left operand: a number is required., and 5 other diagnostic(s)

      * unsuitable value: a number is required

  - run: terragrunt run -- init
    in: <root>/cases/inputs
    stdout: |2

      ==> file <==
      {"directory": "unit-1/source", "backend": [], "environment": {"TF_VAR_absent": "", "TF_VAR_again": "password: CANARY-secret-password\nhosts:\n    - CANARY-secret-host-1\n    - CANARY-secret-host-2\n", "TF_VAR_all_locals": "all-locals-3", "TF_VAR_bundled": "[\"derived-a-22\",\"derived-b-22\"]", "TF_VAR_chained": "derived-d-23", "TF_VAR_computed_key": "{\"name\":\"beside-a-computed-key\",\"plain-local\":\"derived-i-22\"}", "TF_VAR_converted": "{\"name\":\"beside-a-secret\",\"value\":\"derived-r-22\"}", "TF_VAR_deep": "[[[[[[[[[[[[[[[[[[[[\"plain-at-depth-20\",\"derived-l-22\"]]]]]]]]]]]]]]]]]]]]", "TF_VAR_deep_merge": "derived-s-22", "TF_VAR_deeper": "[[[[[[[[[[[[[[[[[[[[[\"hidden-at-depth-21\",\"derived-m-22\"]]]]]]]]]]]]]]]]]]]]]", "TF_VAR_direct": "direct-94", "TF_VAR_from_include": "derived-e-22", "TF_VAR_hosts": "[\"CANARY-secret-host-1\",\"CANARY-secret-host-2\"]", "TF_VAR_in_a_local": "derived-o-22", "TF_VAR_in_list": "[\"plain-item\",\"derived-f-22\"]", "TF_VAR_in_object": "{\"name\":\"plain-entry\",\"value\":\"derived-h-22\"}", "TF_VAR_indexed": "derived-q-22", "TF_VAR_nested_merge": "derived-c-22", "TF_VAR_no_literal": "{\"value\":\"derived-j-22\"}", "TF_VAR_not_json": "[derived-k-22", "TF_VAR_password": "CANARY-secret-password", "TF_VAR_plain": "PLAIN-LOCAL", "TF_VAR_plain_in_a_local": "plain-too", "TF_VAR_split": "[\"derived-g-22\",\"made-with-it\"]", "TF_VAR_token": "CANARY-SECRET-PASSWORD", "TF_VAR_version": "key-of-sops-itself", "TF_VAR_via_all": "derived-p-22", "TF_VAR_with_signs": "{\"a\":\"plain-colon\",\"b\":\"plain-branch\",\"c\":\"derived-n-22\"}", "TF_VAR_word": "local"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/cases/inputs/own.tfstate\"\n  }\n}\n", "main.tf": "variable \"direct\" {}\nvariable \"chained\" {}\nvariable \"from_include\" {}\nvariable \"all_locals\" {}\nvariable \"plain\" {}\nvariable \"word\" {}\nvariable \"in_list\" {}\nvariable \"split\" {}\nvariable \"in_object\" {}\nvariable \"computed_key\" {}\nvariable \"no_literal\" {}\nvariable \"not_json\" {}\nvariable \"nested_merge\" {}\nvariable \"password\" {}\nvariable \"hosts\" {}\nvariable \"bundled\" {}\nvariable \"in_a_local\" {}\nvariable \"plain_in_a_local\" {}\nvariable \"via_all\" {}\nresource \"terraform_data\" \"all\" {\n  input = {\n    direct = var.direct\n    chained = var.chained\n    from_include = var.from_include\n    all_locals = var.all_locals\n    plain = var.plain\n    word = var.word\n    in_list = var.in_list\n    split = var.split\n    in_object = var.in_object\n    computed_key = var.computed_key\n    no_literal = var.no_literal\n    not_json = var.not_json\n    nested_merge = var.nested_merge\n    from_file = var.password\n    hosts = var.hosts\n    bundled = var.bundled\n    in_a_local = var.in_a_local\n    plain_in_a_local = var.plain_in_a_local\n    via_all = var.via_all\n  }\n}\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/inputs
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/inputs
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.all: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.all","module":"","resource":"terraform_data.all","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"all","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/inputs
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/inputs
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"all_locals":{"value":"all-locals-3"},"bundled":{"value":"[\"derived-a-22\",\"derived-b-22\"]"},"chained":{"value":"derived-d-23"},"computed_key":{"value":"{\"name\":\"beside-a-computed-key\",\"plain-local\":\"derived-i-22\"}"},"direct":{"value":"direct-94"},"from_include":{"value":"derived-e-22"},"hosts":{"value":"[\"CANARY-secret-host-1\",\"CANARY-secret-host-2\"]"},"in_a_local":{"value":"derived-o-22"},"in_list":{"value":"[\"plain-item\",\"derived-f-22\"]"},"in_object":{"value":"{\"name\":\"plain-entry\",\"value\":\"derived-h-22\"}"},"nested_merge":{"value":"derived-c-22"},"no_literal":{"value":"{\"value\":\"derived-j-22\"}"},"not_json":{"value":"[derived-k-22"},"password":{"value":"CANARY-secret-password"},"plain":{"value":"PLAIN-LOCAL"},"plain_in_a_local":{"value":"plain-too"},"split":{"value":"[\"derived-g-22\",\"made-with-it\"]"},"via_all":{"value":"derived-p-22"},"word":{"value":"local"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.all","mode":"managed","type":"terraform_data","name":"all","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"all_locals":"all-locals-3","bundled":"[\"derived-a-22\",\"derived-b-22\"]","chained":"derived-d-23","computed_key":"{\"name\":\"beside-a-computed-key\",\"plain-local\":\"derived-i-22\"}","direct":"direct-94","from_file":"CANARY-secret-password","from_include":"derived-e-22","hosts":"[\"CANARY-secret-host-1\",\"CANARY-secret-host-2\"]","in_a_local":"derived-o-22","in_list":"[\"plain-item\",\"derived-f-22\"]","in_object":"{\"name\":\"plain-entry\",\"value\":\"derived-h-22\"}","nested_merge":"derived-c-22","no_literal":"{\"value\":\"derived-j-22\"}","not_json":"[derived-k-22","plain":"PLAIN-LOCAL","plain_in_a_local":"plain-too","split":"[\"derived-g-22\",\"made-with-it\"]","via_all":"derived-p-22","word":"local"},"triggers_replace":null},"sensitive_values":{"input":{},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.all","mode":"managed","type":"terraform_data","name":"all","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"all_locals":"all-locals-3","bundled":"[\"derived-a-22\",\"derived-b-22\"]","chained":"derived-d-23","computed_key":"{\"name\":\"beside-a-computed-key\",\"plain-local\":\"derived-i-22\"}","direct":"direct-94","from_file":"CANARY-secret-password","from_include":"derived-e-22","hosts":"[\"CANARY-secret-host-1\",\"CANARY-secret-host-2\"]","in_a_local":"derived-o-22","in_list":"[\"plain-item\",\"derived-f-22\"]","in_object":"{\"name\":\"plain-entry\",\"value\":\"derived-h-22\"}","nested_merge":"derived-c-22","no_literal":"{\"value\":\"derived-j-22\"}","not_json":"[derived-k-22","plain":"PLAIN-LOCAL","plain_in_a_local":"plain-too","split":"[\"derived-g-22\",\"made-with-it\"]","via_all":"derived-p-22","word":"local"},"triggers_replace":null},"after_unknown":{"id":true,"input":{},"output":true},"before_sensitive":false,"after_sensitive":{"input":{},"output":{}}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.all","mode":"managed","type":"terraform_data","name":"all","provider_config_key":"terraform","expressions":{"input":{"references":["var.direct","var.chained","var.from_include","var.all_locals","var.plain","var.word","var.in_list","var.split","var.in_object","var.computed_key","var.no_literal","var.not_json","var.nested_merge","var.password","var.hosts","var.bundled","var.in_a_local","var.plain_in_a_local","var.via_all"]}},"schema_version":0}],"variables":{"all_locals":{},"bundled":{},"chained":{},"computed_key":{},"direct":{},"from_include":{},"hosts":{},"in_a_local":{},"in_list":{},"in_object":{},"nested_merge":{},"no_literal":{},"not_json":{},"password":{},"plain":{},"plain_in_a_local":{},"split":{},"via_all":{},"word":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: terragrunt find --json --dependencies --include --reading '--filter={./cases/json}'
    stdout: |
      []
  - run: terragrunt render --json --write --out=<private>/rendered.json
    in: <root>/cases/json
    stdout: |2

      ==> file <==
      {"dependencies":null,"dependency":{},"download_dir":"","feature":{},"generate":{},"iam_assume_role_duration":null,"iam_assume_role_session_name":"","iam_role":"","iam_web_identity_token":"","inputs":{"name":"json-94","parent":"plain","team":"shop"},"locals":null,"remote_state":{"backend":"local","config":{"path":"<root>/states/json.tfstate"},"disable_dependency_optimization":false,"disable_init":false,"encryption":null,"generate":{"if_exists":"overwrite","path":"backend.tf"}},"terraform":{"after_hook":{},"before_hook":{},"copy_terraform_lock_file":null,"error_hook":{},"exclude_from_copy":null,"extra_arguments":{},"include_in_copy":null,"source":"<root>/modules//part"},"terraform_binary":"","terraform_version_constraint":"","terragrunt_version_constraint":""}
  - run: terragrunt run -- init
    in: <root>/cases/json
    stdout: |2

      ==> file <==
      {"directory": "unit-2/source/part", "backend": [], "environment": {"TF_VAR_name": "json-94", "TF_VAR_parent": "plain", "TF_VAR_team": "shop"}, "null_inputs": "", "code": {"backend.tf": "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\nterraform {\n  backend \"local\" {\n    path = \"<root>/states/json.tfstate\"\n  }\n}\n", "main.tf": "variable \"team\" { type = string }\nvariable \"name\" { type = string }\nvariable \"parent\" { default = \"none\" }\n\nresource \"terraform_data\" \"part\" {\n  input = \"${var.team}: ${var.name} in ${var.parent}\"\n}\n\noutput \"id\" { value = \"${var.name}-1\" }\n"}}
  - run: terraform init -input=false -no-color
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan>
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan-2 |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.part: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.part","module":"","resource":"terraform_data.part","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"part","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 1","@module":"terraform.ui","@timestamp":"<time>","outputs":{"id":{"sensitive":false,"action":"create"}},"type":"outputs"}
  - run: terraform plan -input=false -no-color -json -refresh=true -lock=false -out=<plan-refreshed>
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan-2
  - run: terraform show -json <plan-refreshed>
    in: <root>/cases/json
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"name":{"value":"json-94"},"parent":{"value":"plain"},"team":{"value":"shop"}},"planned_values":{"outputs":{"id":{"sensitive":false,"type":"string","value":"json-94-1"}},"root_module":{"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":"shop: json-94 in plain","triggers_replace":null},"sensitive_values":{}}]}},"resource_changes":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":"shop: json-94 in plain","triggers_replace":null},"after_unknown":{"id":true,"output":true},"before_sensitive":false,"after_sensitive":{}}}],"output_changes":{"id":{"actions":["create"],"before":null,"after":"json-94-1","after_unknown":false,"before_sensitive":false,"after_sensitive":false}},"prior_state":{"format_version":"1.0","terraform_version":"1.15.5","values":{"outputs":{"id":{"sensitive":false,"value":"json-94-1","type":"string"}},"root_module":{}}},"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"outputs":{"id":{"expression":{"references":["var.name"]}}},"resources":[{"address":"terraform_data.part","mode":"managed","type":"terraform_data","name":"part","provider_config_key":"terraform","expressions":{"input":{"references":["var.team","var.name","var.parent"]}},"schema_version":0}],"variables":{"name":{},"parent":{"default":"none"},"team":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}

description: >-
  Inputs that are made from a file that SOPS encrypted with a throwaway key, and values in Terragrunt's errors.
  Each input and each unit is a case that its name describes.
example: terragrunt-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: 'cases/*', tool: terragrunt}
steps:
  - write: cases/inputs/secrets.yaml
    text: |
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
  - write: common.hcl
    text: |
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
  - write: cases/inputs/terragrunt.hcl
    text: |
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
  - write: cases/inputs/main.tf
    text: |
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

  - write: cases/json/terragrunt.hcl.json
    text: |
      {"include": {"root": {"path": "${find_in_parent_folders(\"root.hcl\")}"}},
       "inputs": {"name": "json-${length(sops_decrypt_file(\"../inputs/secrets.yaml\"))}", "parent": "plain"}}

  - write: cases/errors/terragrunt.hcl
    text: |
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
  - write: cases/error-in-locals/terragrunt.hcl
    text: |
      locals {
        word   = "CANARY-secret-word"
        number = tonumber(local.word)
      }
  - preview: recorded
    environment:
      SOPS_AGE_KEY: AGE-SECRET-KEY-17U6H4Y4TDRHU5S7YMN7KEMPFL8HKR3HV88QS9ZTKW4VPSE8JD5EQWCLXCN
      SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay

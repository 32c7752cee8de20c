format: 2
scenario: computed-sources
description: Which modules and files a stack may read, for sources at the limits of what is evaluated and for code with syntax errors. A part of a source that can't be worked out stands for its whole directory. No tool runs.
repository: octo-org/shop
cluster: none
versions: {opentofu: v1.12.6}
digest: sha256:7296cc6a1b6c6b1bc5b166d76bebbf57a1d6fc7f1d8f4e38f75fa2b955afa762
scenario_digest: sha256:27ce2bd551366b1f2825d29699e7c200
steps:
- preview: preview
  files:
    broken/a.tofu.b.tf.json: |-
      {"module": {"a": {"source": "../replaced-json"}}}
    broken/a.tofu.b.tofu.json: |-
      {"module": {"a": {"source": "../tofu-json/known"}}}
    broken/crlf.tf: "\
      locals {\r\n\
      \  a = <<END\r\n\
      ../crlf/known\r\n\
      END\r\n\
      }\r\n\
      module \"a\" { source = \"../after-crlf/known\" }\r\n"
    broken/directory.tf/main.tf: |-
      module "a" { source = "../../in-directory" }
    broken/heredocs.tf: |-
      locals {
        indented = <<-END
          END is no end here, and neither is ${"x"}END
          END${"x"}
          } module "in_heredoc" { source = "no path" }
          ../in-heredoc/known
          END
      }
      module "after_heredoc" { source = "../after-heredoc/known" }
      locals {
        last = <<END
      ../last-heredoc/known
      END
    broken/main.tf: |
      }
      module "after_stray_brace" { source = "../after-stray-brace/known" }
      stray words
      module "after_stray_words" { source = "../after-stray-words/known" }
      { path = "../in-block-without-type/known" }
      locals {
        two names = "../not-an-attribute"
        closes    = ) "../after-stray-parenthesis/known"
        object    = { a = "../in-object/known"
          b = [
            "}", "../after-brace-in-string/known"] }
      }
      module "after_object" { source = "../after-object/known" }
      module { source = "../without-label/known" }
      variable { default = "../variable-without-label/known" }
      top = "../outside-of-blocks"
      /* module "commented" { source = "../commented" } */ // "../commented"
      module "after_comment" { source = "../after-comment/known" } # "../commented"
      /* module "in_unclosed_comment" { source = "../commented" }
    broken/no-json.tf.json: |-
      {"module": {"a": {"source": "../no-json"
    broken/replaced.tf: |-
      module "a" { source = "../replaced" }
    broken/replaced.tofu: |-
      module "a" { source = "../tofu/known" }
    broken/string-ends-with-line.tf: |
      locals {
        a = "../ends-with-line/known
      }
      module "a" { source = "../after-line/known" }
    broken/unclosed-interpolation.tf: |-
      module "a" { source = "../unclosed-interpolation/${"known"
    broken/unclosed-string.tf: |-
      module "a" { source = "../unclosed-string/known
    called/inner/main.tf: |-
      locals { both = "../from-module-or-root-known" }
    called/main.tf: |
      module "from_module" { source = "${path.module}/../called-by/known" }
      module "from_root" { source = "../called-from-root/${path.root}/known" }
      module "plain" { source = "./inner" }
    shop/generated.tf.json: |
      [{"module": [{"listed": {"source": "../json/listed-${local.known}"}}, {"twice": [{"source": "../json/first-known"}, {"source": "../json/second-known"}]}]},
       {"module": {"unclosed": {"source": "../json-unclosed/${local.known"}}, "locals": "no object"},
       {"output": {"paths": {"value": {"../json/key-known": ["../json/item-known", 1, null]}}}},
       {"check": {"name": {"assert": {"condition": "${fileexists(\"../json/check-known\")}"}}}},
       {"terraform": {"backend": {"local": {"path": "../json/not-read"}}, "required_version": "../json/setting-known"}}]
    shop/main.tf: |
      variable "kind" {}
      locals {
        known = "known"
        map   = { first = "known", second = local.other }
        other = "also-known"

        # Strings that change no path. Six of `two` give 64 alternatives, and the others are named after their length.
        two      = var.kind ? "" : "/"
        l8       = "././././"
        l64      = "${local.l8}${local.l8}${local.l8}${local.l8}${local.l8}${local.l8}${local.l8}${local.l8}"
        l512     = "${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}"
        l448     = "${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}${local.l64}"
        l3584    = "${local.l512}${local.l512}${local.l512}${local.l512}${local.l512}${local.l512}${local.l512}"
        l4032    = "${local.l3584}${local.l448}"
      }
      module "no_source" {}
      module "deepest" { source = "../deepest/${((((((((((((((("known")))))))))))))))}" }
      module "too_deep" { source = "../too-deep/${(((((((((((((((("known"))))))))))))))))}" }
      module "most" { source = "../most/${local.two}${local.two}${local.two}${local.two}${local.two}${local.two}known" }
      module "too_many" {
        source = "../too-many/${"${local.two}${local.two}${local.two}${local.two}${local.two}${local.two}${local.two}"}known"
      }
      module "longest" { source = "../longest/${local.l4032}././././././././././././././././././././././././known" }
      module "too_long" { source = "../too-long/${"${local.l4032}${local.l64}/"}known" }
      module "one_too_long" { source = "../one-too-long/${var.kind ? "" : "${local.l4032}${local.l64}/"}known" }
      module "one_is_too_long" { source = "../one-is-too-long/${"${local.two}${local.l4032}${local.l64}"}known" }
      module "word" { source = "../word/${known}" }
      module "empty" { source = "../empty/${}known" }
      module "after_parentheses" { source = "../after-parentheses/${("a") "known"}" }
      module "before_parentheses" { source = "../before-parentheses/${"known" ("a")}" }
      module "two_parentheses" { source = "../two-parentheses/${("a") == ("known")}" }
      module "lines" {
        source = "../lines/${
          local.known
        }"
      }
      module "index" { source = "../index/${local.map["first"]}" }
      module "attribute" { source = "../attribute/${local.map.first}" }
      module "operands" { source = "../operands/${coalesce(var.kind, local.known, local.undeclared, "also-known")}" }
      module "quoted_name" { source = "../quoted-name/${upper("local".known)}" }
      module "nested_conditional" { source = "../nested-conditional/${(var.kind ? "a" : "b") == "a" ? (var.kind ? "known" : "also-known") : "else-known"}" }
      module "signs_in_strings" { source = "../signs/${var.kind == "?" ? "(known" : "known:"}" }
      module "nested_format" { source = format("../format/%s/%s", format("%s-%s", "a", "b"), local.known) }
      module "format_alternatives" { source = format(var.kind ? "../format/%s" : "../format/also-%s", "known", "unused") }
      module "format_without_verb" { source = format("../format/plain-known") }
      module "braces_in_text" { source = "../braces/{${local.known}}" }
      module "nested_template" { source = "../nested/${"${"kn"}o${"w"}"}n" }
      module "after_directive" { source = "../after-directive/%{if true}%{endif}/${local.known}" }
      module "escapes" { source = "../escapes/\u006b\U0000006eown-\"" }
      module "unprintable" { source = "../unprintable/\tknown" }
      module "parent" { source = "../shop/../parent/known/" }
      module "not_a_path" { source = "..known" }
      module "called" { source = "../called" }
    sluiceway.yaml: |
      stacks:
      - path: shop
        tool: opentofu
      - path: broken
        tool: opentofu
      - path: sops
        tool: opentofu
        options:
          varFiles:
          - secrets.json
      - path: sops
        name: backend
        tool: opentofu
        options:
          backendConfigFiles:
          - secrets.json
    sops/main.tf: |-
      # empty
    sops/secrets.json: |
      {"password": "ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]",
       "sops": {"mac": "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]", "version": "3.9.0"}}
  commands:
  - run: tofu version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: |
      {
        "terraform_version": "1.12.6",
        "platform": "linux_amd64",
        "provider_selections": {}
      }

description: >-
  Which modules and files a stack may read, for sources at the limits of what is evaluated and for code with syntax
  errors. A part of a source that can't be worked out stands for its whole directory. No tool runs.
example: opentofu-basic
repository: octo-org/shop
stacks:
  - {path: shop, tool: <tool>}
  - {path: broken, tool: <tool>}
  - {path: sops, tool: <tool>, options: {varFiles: [secrets.json]}}
  - {path: sops, name: backend, tool: <tool>, options: {backendConfigFiles: [secrets.json]}}
steps:
  - write: shop/main.tf
    text: |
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
  - write: shop/generated.tf.json
    text: |
      [{"module": [{"listed": {"source": "../json/listed-${local.known}"}}, {"twice": [{"source": "../json/first-known"}, {"source": "../json/second-known"}]}]},
       {"module": {"unclosed": {"source": "../json-unclosed/${local.known"}}, "locals": "no object"},
       {"output": {"paths": {"value": {"../json/key-known": ["../json/item-known", 1, null]}}}},
       {"check": {"name": {"assert": {"condition": "${fileexists(\"../json/check-known\")}"}}}},
       {"terraform": {"backend": {"local": {"path": "../json/not-read"}}, "required_version": "../json/setting-known"}}]
  - write: called/main.tf
    text: |
      module "from_module" { source = "${path.module}/../called-by/known" }
      module "from_root" { source = "../called-from-root/${path.root}/known" }
      module "plain" { source = "./inner" }
  - {write: called/inner/main.tf, text: 'locals { both = "../from-module-or-root-known" }'}

  # The tools would refuse these files. What follows each mistake is still read.
  - write: broken/main.tf
    text: |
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
  - {write: broken/unclosed-string.tf, text: 'module "a" { source = "../unclosed-string/known'}
  - {write: broken/unclosed-interpolation.tf, text: 'module "a" { source = "../unclosed-interpolation/${"known"'}
  - {write: broken/string-ends-with-line.tf, text: "locals {\n  a = \"../ends-with-line/known\n}\nmodule \"a\" { source = \"../after-line/known\" }\n"}
  - write: broken/heredocs.tf
    text: |-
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
  - {write: broken/crlf.tf, text: "locals {\r\n  a = <<END\r\n../crlf/known\r\nEND\r\n}\r\nmodule \"a\" { source = \"../after-crlf/known\" }\r\n"}
  - {write: broken/no-json.tf.json, text: '{"module": {"a": {"source": "../no-json"'}
  - {write: broken/replaced.tf, text: 'module "a" { source = "../replaced" }'}
  - {write: broken/replaced.tofu, text: 'module "a" { source = "../tofu/known" }'}
  - {write: broken/a.tofu.b.tf.json, text: '{"module": {"a": {"source": "../replaced-json"}}}'}
  - {write: broken/a.tofu.b.tofu.json, text: '{"module": {"a": {"source": "../tofu-json/known"}}}'}
  - {write: broken/directory.tf/main.tf, text: 'module "a" { source = "../../in-directory" }'}

  # The flag is refused before any file is decrypted.
  - {write: sops/main.tf, text: '# empty'}
  - write: sops/secrets.json
    text: |
      {"password": "ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]",
       "sops": {"mac": "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]", "version": "3.9.0"}}
  - {preview: recorded, environment: {TF_CLI_ARGS_plan: -destroy}}

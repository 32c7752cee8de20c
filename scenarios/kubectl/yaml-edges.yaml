description: >-
  Go's YAML and JSON at their edges. The snapshot holds what kubectl is given of the first stack, which shows how each
  spelling was read. The other stacks are refused, each for what its name says.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: read, tool: kubectl, options: {namespace: shop}}
  - {path: refused/controls-by-the-server.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: refused/lists-at-limit.yaml, tool: kubectl}
  - {path: refused/lists-past-limit.yaml, tool: kubectl}
  - {path: refused/anchored-at-limit.yaml, tool: kubectl}
  - {path: refused/merges-at-limit.yaml, tool: kubectl}
  - {path: refused/merges-past-limit.yaml, tool: kubectl}
  - {path: refused/json-at-limit.yaml, tool: kubectl}
  - {path: refused/json-past-limit.yaml, tool: kubectl}
  - {path: refused/aliases-past-limit.yaml, tool: kubectl}
  - {path: refused/aliases-below-limit.yaml, tool: kubectl}
  - {path: refused/escape-beside-mask.yaml, tool: kubectl}
  - {path: refused/escape-in-a-loop.yaml, tool: kubectl}
  - {path: refused/unknown-escape.yaml, tool: kubectl}
  - {path: refused/unclosed-quote.yaml, tool: kubectl}
  - {path: refused/fraction-as-int.yaml, tool: kubectl}
  - {path: refused/word-as-float.yaml, tool: kubectl}
  - {path: refused/number-as-bool.yaml, tool: kubectl}
  - {path: refused/word-as-null.yaml, tool: kubectl}
  - {path: refused/star-in-binary.yaml, tool: kubectl}
  - {path: refused/nan-as-value.yaml, tool: kubectl}
  - {path: refused/bool-and-text-key.yaml, tool: kubectl}
  - {path: refused/map-as-key.yaml, tool: kubectl}
  - {path: refused/sops-key-of-built-in.yaml, tool: kubectl}
  - {path: refused/sops-in-built-in-kind.yaml, tool: kubectl}
  - {path: refused/version-encrypted.yaml, tool: kubectl}
  - {path: refused/no-kind.yaml, tool: kubectl}
  - {path: refused/no-name.yaml, tool: kubectl}
  - {path: refused/beside-other-data.yaml, tool: kubectl}
  - {path: refused/start-in-base64.yaml, tool: kubectl}
  - {path: overlays/second-is-no-yaml, tool: kubectl}
  - {path: overlays/second-after-escape, tool: kubectl}
  - {path: overlays/first-is-no-yaml, tool: kubectl}
  - {path: overlays/second-is-empty, tool: kubectl}
  - {path: overlays/unreadable-patch, tool: kubectl}
  - {path: overlays/patch-beside-a-word, tool: kubectl}
  - {path: overlays/patch-in-a-list, tool: kubectl}
  - {path: overlays/patch-meant, tool: kubectl}
steps:
  - write: kind.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gears.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gear, plural: gears}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
  - outside: [kubectl, apply, --server-side, -f, kind.yaml]
  - write: read/list.yaml
    text: |
      apiVersion: example.com/v1
      kind: GearList
      items:
        - metadata: {name: scalars}
          spec:
            truths: [y, Y, yes, Yes, YES, true, True, TRUE, on, On, ON, oN]
            untruths: [n, N, no, No, NO, false, False, FALSE, off, Off, OFF, oFF]
            nulls: [~, null, Null, NULL, nULL, _word, /path]
            bases: [0X1f, 0B11, 0O17, -010, +010, +0x1F, -0b11, 0b+11, 0x, 0b2, 0_7, 09, -0]
            limits: [+9223372036854775807, 9223372036854775808, 18446744073709551615, +0x8000000000000000, -0x8000000000000001]
            whole-floats: [1e15, 1e16, 1.5e16, -1.25e17, 9.2e18, 9223372036854775807.0, -9223372036854775808.0, 1_0.0]
            fractions: [+.5, -.5, .5e1_0, .1e999, 1_0.5, .5__0, 1e-400, ., +, -x, .Nan]
            tagged: [!!float 9007199254740993, !!int 9007199254740993, !<int> "5", !!int 0x10, &bare ! 6, ! yes, 7]
            binary: !!binary "aG\r\nk="
            empty-before-comma: {a: , b: "", c: !!str , d: !!str "x", e: !!str }
            # One key to a map: kubectl prints keys with digits in another order each time.
            word-keys: [y: a, N: a, "y": a, "": a, !!str on: a, !!binary aGk=: a, _b: a]
            whole-keys: [9223372036854775807: a, -1: a, !!int 1000000: a, !!float 1000000: a, !!float 2: a]
            float-keys: [0.1: a, 100.0: a, 123456.7: a, 999999.0: a, 1234567.0: a, 0.00012345: a, 10.0000105: a, 3.4e38: a, 0.5: a]
            infinite-keys: [.inf: a, +.Inf: a, -.INF: a, .NAN: a]
            zeros: [{"-0": a, 0.0: b}, {-0.0: a}, {0.0: a}]
        - metadata: {name: repeats}
          spec:
            first: &first {a: first}
            around-a-merge:
              a: own
              <<: *first
              a: last
            after-two-merges:
              <<: *first
              <<: {a: second, b: second}
              a: own
              b: own
            same-number:
              1: a
              0x1: b
            quoted-merge-key:
              "<<": a
              '<<': b
        - metadata: {name: written-anew}
          spec:
            # kubectl prints these so that they look like an anchor and a tag.
            like-yaml: ["fish &chips", "wow ! indeed", "a!,"]
            escapes: ["\u00e9\u2028", "\u00e9"]
            longest-plain-key: {kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk: a}
            longer-key: {kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk: a}
  - write: read/values.json
    text: |
      {"apiVersion": "example.com/v1", "kind": "Gear",
       "metadata": {"name": "key-twice",
                    "name": "key-twice"},
       "spec": {"numbers": [1.5, -0.0, 1E+2, 1e18, 12345678901234567890123, 9007199254740993]}}
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "surrogates"},
       "spec": {"half": "\ud83d", "pair": "\ud83d\ude00", "no-escape": "\\ud83d"}}
      ---
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "only-yaml"}, "spec": {"word": NaN}}
  - write: refused/controls-by-the-server.yaml
    text: |
      {apiVersion: example.com/v1, kind: GearList, items: [{metadata: {name: a}, spec: ["\x7F", "\x85", "\uFFFE"]}]}
  # At the limit of depth a file is read, and only then refused for having no name.
  - write: refused/lists-at-limit.yaml
    text: |
      spec: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
  - write: refused/lists-past-limit.yaml
    text: |
      spec: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
  - write: refused/anchored-at-limit.yaml
    text: |
      spec: &a [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
  - write: refused/merges-at-limit.yaml
    text: |
      spec: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {a: b}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}
  - write: refused/merges-past-limit.yaml
    text: |
      spec: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {a: b}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}
  - write: refused/json-at-limit.yaml
    text: |
      {"spec": [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]}
  - write: refused/json-past-limit.yaml
    text: |
      {"spec": [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]}
  # The line of the refusal tells at which node aliases passed 99 %.
  - write: refused/aliases-past-limit.yaml
    text: |
      a: &a
        b:
          x
        c:
          x
        d:
          x
        e:
          x
        f:
          x
        g:
          x
        h:
          x
      i: &i [*a, *a, *a, *a, *a, *a, *a, *a]
      j: &j [*i, *i, *i, *i, *i, *i, *i, *i]
      k: [*j, *j, *j, *j, *j, *j, *j, *j]
  - write: refused/aliases-below-limit.yaml
    text: |
      a: &a [x, x, x, x, x, x, x, x, x, x]
      b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a]
      c: [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b]
  # Spellings that only Go reads are masked with U+FDD0, so a text can't have both.
  - write: refused/escape-beside-mask.yaml
    text: |
      a: "it\'s"
      b: "\uFDD0"
  - write: refused/escape-in-a-loop.yaml
    text: |
      a: &a [*a, "it\'s"]
  - write: refused/unknown-escape.yaml
    text: |
      a: b
      c: "\q"
  - write: refused/unclosed-quote.yaml
    text: |
      a: b
      c: "d

      e: f
  # Scalars that don't fit their tags.
  - write: refused/fraction-as-int.yaml
    text: |
      a: !!int 1.5
  - write: refused/word-as-float.yaml
    text: |
      a: !!float many
  - write: refused/number-as-bool.yaml
    text: |
      a: !!bool 1
  - write: refused/word-as-null.yaml
    text: |
      a: !!null none
  - write: refused/star-in-binary.yaml
    text: |
      a: !!binary aG*k=
  - write: refused/nan-as-value.yaml
    text: |
      a: .NaN
  # Keys that are one text and two values.
  - write: refused/bool-and-text-key.yaml
    text: |
      <<: {a: b}
      yes: a
      'true': b
  - write: refused/map-as-key.yaml
    text: |
      a: b
      ? {c: d}
      : e
  # Made-up SOPS ciphertext.
  - write: refused/sops-key-of-built-in.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      sops: {own: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'}
  - write: refused/sops-in-built-in-kind.yaml
    text: |
      apiVersion: v1
      kind: SopsSecret
      metadata: {name: a}
      spec: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
  - write: refused/version-encrypted.yaml
    text: |
      apiVersion: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
      kind: Secret
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: 'true'}}
  - write: refused/no-kind.yaml
    text: |
      metadata: {name: a}
      spec: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
  - write: refused/no-name.yaml
    text: |
      kind: Secret
      spec: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
  - write: refused/beside-other-data.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      data:
        number: 1
        no-base64: '*'
        plain: YQ==
        folded: "RU5DW0FFUzI1Nl9H\r\nQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9"
  - write: refused/start-in-base64.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data: {a: RU5DW0FFUzI1Nl9HQ00sZGF0YQ==}
  # kustomize reads only the first document of a piece. Its own error shows that a stack passed that check.
  - write: overlays/second-is-no-yaml/kustomization.yaml
    text: |
      resources: [a.yaml]
  - write: overlays/second-is-no-yaml/a.yaml
    text: |
      kind: a
      ...
      [b
  - write: overlays/second-after-escape/kustomization.yaml
    text: |
      resources: [a.yaml]
  - write: overlays/second-after-escape/a.yaml
    text: "kind: \"it\\'s\"\r---\r\r[b]\r"
  - write: overlays/first-is-no-yaml/kustomization.yaml
    text: |
      resources: [a.yaml]
  - write: overlays/first-is-no-yaml/a.yaml
    text: |
      - [a
      - b
  - write: overlays/second-is-empty/kustomization.yaml
    text: |
      resources: [a.yaml]
      ---
  - write: overlays/second-is-empty/a.yaml
    text: |
      word
  # A patch with ciphertext is refused, unless all its objects may have some.
  - write: overlays/unreadable-patch/kustomization.yaml
    text: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
  - write: overlays/unreadable-patch/patch.yaml
    text: |
      1: a
      '1': b
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/patch-beside-a-word/kustomization.yaml
    text: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
  - write: overlays/patch-beside-a-word/patch.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: 'true'}}
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
      word
  - write: overlays/patch-in-a-list/kustomization.yaml
    text: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
  - write: overlays/patch-in-a-list/patch.yaml
    text: |
      apiVersion: example.com/v1
      kind: List
      items: [{apiVersion: v1, kind: Secret, data: {a: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'}}]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/patch-meant/kustomization.yaml
    text: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
  - write: overlays/patch-meant/patch.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: 'true'}}
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
  - preview: recorded

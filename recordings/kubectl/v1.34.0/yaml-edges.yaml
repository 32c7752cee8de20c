format: 2
scenario: yaml-edges
description: Go's YAML and JSON at their edges. The snapshot holds what kubectl is given of the first stack, which shows how each spelling was read. The other stacks are refused, each for what its name says.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:ccff1d46fb64a9d465c19ad0a0d23fb038aa986a636fb8eb12fba439242084a6
scenario_digest: sha256:1d8492d740b9da4ad3d46c364b5fa066
steps:
- preview: preview
  files:
    app/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      type: Opaque
      data:
        # CANARY-credentials-password and CANARY-credentials-token
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu
    app/service.json: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "web",
          "labels": {"app.kubernetes.io/name": "web"},
          "annotations": {"example.com/note": "CANARY-service-note"}
        },
        "spec": {
          "selector": {"app.kubernetes.io/name": "web"},
          "ports": [{"name": "http", "port": 80, "targetPort": "http"}]
        }
      }
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello from CANARY-settings-greeting
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
          spec:
            containers:
              - name: web
                image: docker.io/library/nginx:1.29.1
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: greeting
                  - name: BANNER
                    value: CANARY-web-banner
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    kind.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gears.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gear, plural: gears}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
    overlays/first-is-no-yaml/a.yaml: |
      - [a
      - b
    overlays/first-is-no-yaml/kustomization.yaml: |
      resources: [a.yaml]
    overlays/patch-beside-a-word/kustomization.yaml: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
    overlays/patch-beside-a-word/patch.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: 'true'}}
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
      word
    overlays/patch-in-a-list/kustomization.yaml: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
    overlays/patch-in-a-list/patch.yaml: |
      apiVersion: example.com/v1
      kind: List
      items: [{apiVersion: v1, kind: Secret, data: {a: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'}}]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/patch-meant/kustomization.yaml: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
    overlays/patch-meant/patch.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: 'true'}}
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
    overlays/second-after-escape/a.yaml: "\
      kind: \"it\\'s\"\r---\r\r[b]\r"
    overlays/second-after-escape/kustomization.yaml: |
      resources: [a.yaml]
    overlays/second-is-empty/a.yaml: |
      word
    overlays/second-is-empty/kustomization.yaml: |
      resources: [a.yaml]
      ---
    overlays/second-is-no-yaml/a.yaml: |
      kind: a
      ...
      [b
    overlays/second-is-no-yaml/kustomization.yaml: |
      resources: [a.yaml]
    overlays/unreadable-patch/kustomization.yaml: |
      {resources: [missing.yaml], patches: [{path: patch.yaml}]}
    overlays/unreadable-patch/patch.yaml: |
      1: a
      '1': b
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    read/list.yaml: |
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
    read/values.json: |
      {"apiVersion": "example.com/v1", "kind": "Gear",
       "metadata": {"name": "key-twice",
                    "name": "key-twice"},
       "spec": {"numbers": [1.5, -0.0, 1E+2, 1e18, 12345678901234567890123, 9007199254740993]}}
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "surrogates"},
       "spec": {"half": "\ud83d", "pair": "\ud83d\ude00", "no-escape": "\\ud83d"}}
      ---
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "only-yaml"}, "spec": {"word": NaN}}
    refused/aliases-below-limit.yaml: |
      a: &a [x, x, x, x, x, x, x, x, x, x]
      b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a]
      c: [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b]
    refused/aliases-past-limit.yaml: |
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
    refused/anchored-at-limit.yaml: |
      spec: &a [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    refused/beside-other-data.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      data:
        number: 1
        no-base64: '*'
        plain: YQ==
        folded: "RU5DW0FFUzI1Nl9H\r\nQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9"
    refused/bool-and-text-key.yaml: |
      <<: {a: b}
      yes: a
      'true': b
    refused/controls-by-the-server.yaml: |
      {apiVersion: example.com/v1, kind: GearList, items: [{metadata: {name: a}, spec: ["\x7F", "\x85", "\uFFFE"]}]}
    refused/escape-beside-mask.yaml: |
      a: "it\'s"
      b: "\uFDD0"
    refused/escape-in-a-loop.yaml: |
      a: &a [*a, "it\'s"]
    refused/fraction-as-int.yaml: |
      a: !!int 1.5
    refused/json-at-limit.yaml: |
      {"spec": [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]}
    refused/json-past-limit.yaml: |
      {"spec": [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]}
    refused/lists-at-limit.yaml: |
      spec: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    refused/lists-past-limit.yaml: |
      spec: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    refused/map-as-key.yaml: |
      a: b
      ? {c: d}
      : e
    refused/merges-at-limit.yaml: |
      spec: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {a: b}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}
    refused/merges-past-limit.yaml: |
      spec: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {<<: {a: b}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}}
    refused/nan-as-value.yaml: |
      a: .NaN
    refused/no-kind.yaml: |
      metadata: {name: a}
      spec: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
    refused/no-name.yaml: |
      kind: Secret
      spec: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
    refused/number-as-bool.yaml: |
      a: !!bool 1
    refused/sops-in-built-in-kind.yaml: |
      apiVersion: v1
      kind: SopsSecret
      metadata: {name: a}
      spec: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
    refused/sops-key-of-built-in.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      sops: {own: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'}
    refused/star-in-binary.yaml: |
      a: !!binary aG*k=
    refused/start-in-base64.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data: {a: RU5DW0FFUzI1Nl9HQ00sZGF0YQ==}
    refused/unclosed-quote.yaml: |
      a: b
      c: "d

      e: f
    refused/unknown-escape.yaml: |
      a: b
      c: "\q"
    refused/version-encrypted.yaml: |
      apiVersion: 'ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]'
      kind: Secret
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: 'true'}}
    refused/word-as-float.yaml: |
      a: !!float many
    refused/word-as-null.yaml: |
      a: !!null none
    sluiceway.yaml: |
      stacks:
      - path: read
        tool: kubectl
        options:
          namespace: shop
      - path: refused/controls-by-the-server.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: refused/lists-at-limit.yaml
        tool: kubectl
      - path: refused/lists-past-limit.yaml
        tool: kubectl
      - path: refused/anchored-at-limit.yaml
        tool: kubectl
      - path: refused/merges-at-limit.yaml
        tool: kubectl
      - path: refused/merges-past-limit.yaml
        tool: kubectl
      - path: refused/json-at-limit.yaml
        tool: kubectl
      - path: refused/json-past-limit.yaml
        tool: kubectl
      - path: refused/aliases-past-limit.yaml
        tool: kubectl
      - path: refused/aliases-below-limit.yaml
        tool: kubectl
      - path: refused/escape-beside-mask.yaml
        tool: kubectl
      - path: refused/escape-in-a-loop.yaml
        tool: kubectl
      - path: refused/unknown-escape.yaml
        tool: kubectl
      - path: refused/unclosed-quote.yaml
        tool: kubectl
      - path: refused/fraction-as-int.yaml
        tool: kubectl
      - path: refused/word-as-float.yaml
        tool: kubectl
      - path: refused/number-as-bool.yaml
        tool: kubectl
      - path: refused/word-as-null.yaml
        tool: kubectl
      - path: refused/star-in-binary.yaml
        tool: kubectl
      - path: refused/nan-as-value.yaml
        tool: kubectl
      - path: refused/bool-and-text-key.yaml
        tool: kubectl
      - path: refused/map-as-key.yaml
        tool: kubectl
      - path: refused/sops-key-of-built-in.yaml
        tool: kubectl
      - path: refused/sops-in-built-in-kind.yaml
        tool: kubectl
      - path: refused/version-encrypted.yaml
        tool: kubectl
      - path: refused/no-kind.yaml
        tool: kubectl
      - path: refused/no-name.yaml
        tool: kubectl
      - path: refused/beside-other-data.yaml
        tool: kubectl
      - path: refused/start-in-base64.yaml
        tool: kubectl
      - path: overlays/second-is-no-yaml
        tool: kubectl
      - path: overlays/second-after-escape
        tool: kubectl
      - path: overlays/first-is-no-yaml
        tool: kubectl
      - path: overlays/second-is-empty
        tool: kubectl
      - path: overlays/unreadable-patch
        tool: kubectl
      - path: overlays/patch-beside-a-word
        tool: kubectl
      - path: overlays/patch-in-a-list
        tool: kubectl
      - path: overlays/patch-meant
        tool: kubectl
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: clock
        template:
          metadata:
            labels:
              app: clock
          spec:
            containers:
              - name: clock
                image: docker.io/library/busybox
                command: ["sh", "-c", "while true; do date; sleep 60; done"]
                env:
                  - name: BANNER
                    value: CANARY-clock-banner
                ports:
                  - name: http
                    containerPort: 8080
    tools/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      namePrefix: shop-
      labels:
        - pairs:
            app.kubernetes.io/part-of: shop
      images:
        - name: docker.io/library/busybox
          newTag: 1.37.0
      resources:
        - deployment.yaml
        - service.yaml
    tools/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: clock
      spec:
        selector:
          app: clock
        ports:
          - name: http
            port: 80
            targetPort: http
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: |
      {
        "clientVersion": {
          "major": "1",
          "minor": "34",
          "gitVersion": "v1.34.0",
          "gitCommit": "f28b4c9efbca5c5c0af716d9f2d5702667ee8a45",
          "gitTreeState": "clean",
          "buildDate": "2025-08-27T10:17:33Z",
          "goVersion": "go1.24.6",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.7.1"
      }
  - run: kubectl kustomize .
    in: <root>/overlays/first-is-no-yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulating resources from 'a.yaml': MalformedYAMLError: yaml: line 2: did not find expected ',' or ']' in File: a.yaml
  - run: kubectl kustomize .
    in: <root>/overlays/patch-beside-a-word
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'missing.yaml': evalsymlink failure on '<root>/overlays/patch-beside-a-word/missing.yaml' : lstat <root>/overlays/patch-beside-a-word/missing.yaml: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '<root>/overlays/patch-beside-a-word/missing.yaml' : lstat <root>/overlays/patch-beside-a-word/missing.yaml: no such file or directory
  - run: kubectl kustomize .
    in: <root>/overlays/patch-in-a-list
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'missing.yaml': evalsymlink failure on '<root>/overlays/patch-in-a-list/missing.yaml' : lstat <root>/overlays/patch-in-a-list/missing.yaml: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '<root>/overlays/patch-in-a-list/missing.yaml' : lstat <root>/overlays/patch-in-a-list/missing.yaml: no such file or directory
  - run: kubectl kustomize .
    in: <root>/overlays/patch-meant
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'missing.yaml': evalsymlink failure on '<root>/overlays/patch-meant/missing.yaml' : lstat <root>/overlays/patch-meant/missing.yaml: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '<root>/overlays/patch-meant/missing.yaml' : lstat <root>/overlays/patch-meant/missing.yaml: no such file or directory
  - run: kubectl kustomize .
    in: <root>/overlays/second-is-empty
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'a.yaml': missing Resource metadata': must build at directory: '<root>/overlays/second-is-empty/a.yaml': file is not directory
  - run: kubectl kustomize .
    in: <root>/overlays/unreadable-patch
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'missing.yaml': evalsymlink failure on '<root>/overlays/unreadable-patch/missing.yaml' : lstat <root>/overlays/unreadable-patch/missing.yaml: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '<root>/overlays/unreadable-patch/missing.yaml' : lstat <root>/overlays/unreadable-patch/missing.yaml: no such file or directory
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/read
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: "\
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.key-twice <tmp>/MERGED-2/example.com.v1.Gear.shop.key-twice\n\
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.key-twice\n\
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.key-twice\n\
      @@ -0,0 +1,16 @@\n\
      +apiVersion: example.com/v1\n\
      +kind: Gear\n\
      +metadata:\n\
      +  creationTimestamp: \"<time-step-50>\"\n\
      +  generation: 1\n\
      +  name: key-twice\n\
      +  namespace: shop\n\
      +  uid: <uid-1>\n\
      +spec:\n\
      +  numbers:\n\
      +  - 1.5\n\
      +  - 0\n\
      +  - 100\n\
      +  - 1000000000000000000\n\
      +  - 1.2345678901234568e+22\n\
      +  - 9007199254740993\n\
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.only-yaml <tmp>/MERGED-2/example.com.v1.Gear.shop.only-yaml\n\
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.only-yaml\n\
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.only-yaml\n\
      @@ -0,0 +1,10 @@\n\
      +apiVersion: example.com/v1\n\
      +kind: Gear\n\
      +metadata:\n\
      +  creationTimestamp: \"<time-step-50>\"\n\
      +  generation: 1\n\
      +  name: only-yaml\n\
      +  namespace: shop\n\
      +  uid: <uid-2>\n\
      +spec:\n\
      +  word: NaN\n\
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.repeats <tmp>/MERGED-2/example.com.v1.Gear.shop.repeats\n\
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.repeats\n\
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.repeats\n\
      @@ -0,0 +1,20 @@\n\
      +apiVersion: example.com/v1\n\
      +kind: Gear\n\
      +metadata:\n\
      +  creationTimestamp: \"<time-step-50>\"\n\
      +  generation: 1\n\
      +  name: repeats\n\
      +  namespace: shop\n\
      +  uid: <uid-3>\n\
      +spec:\n\
      +  after-two-merges:\n\
      +    a: own\n\
      +    b: own\n\
      +  around-a-merge:\n\
      +    a: last\n\
      +  first:\n\
      +    a: first\n\
      +  quoted-merge-key:\n\
      +    <<: b\n\
      +  same-number:\n\
      +    \"1\": b\n\
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.scalars <tmp>/MERGED-2/example.com.v1.Gear.shop.scalars\n\
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.scalars\n\
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.scalars\n\
      @@ -0,0 +1,133 @@\n\
      +apiVersion: example.com/v1\n\
      +kind: Gear\n\
      +metadata:\n\
      +  creationTimestamp: \"<time-step-50>\"\n\
      +  generation: 1\n\
      +  name: scalars\n\
      +  namespace: shop\n\
      +  uid: <uid-4>\n\
      +spec:\n\
      +  bases:\n\
      +  - 31\n\
      +  - 3\n\
      +  - 15\n\
      +  - -8\n\
      +  - 8\n\
      +  - 31\n\
      +  - -3\n\
      +  - 3\n\
      +  - 0x\n\
      +  - 0b2\n\
      +  - 7\n\
      +  - 9\n\
      +  - 0\n\
      +  binary: hi\n\
      +  empty-before-comma:\n\
      +    a: null\n\
      +    b: \"\"\n\
      +    c: \"\"\n\
      +    d: x\n\
      +    e: \"\"\n\
      +  float-keys:\n\
      +  - \"0.1\": a\n\
      +  - \"100\": a\n\
      +  - \"123456.7\": a\n\
      +  - \"999999\": a\n\
      +  - \"1.234567e+06\": a\n\
      +  - \"0.00012345\": a\n\
      +  - \"10.0000105\": a\n\
      +  - \"3.4e+38\": a\n\
      +  - \"0.5\": a\n\
      +  fractions:\n\
      +  - 0.5\n\
      +  - -0.5\n\
      +  - 5000000000\n\
      +  - .1e999\n\
      +  - 10.5\n\
      +  - .5__0\n\
      +  - 0\n\
      +  - .\n\
      +  - +\n\
      +  - -x\n\
      +  - .Nan\n\
      +  infinite-keys:\n\
      +  - \".inf\": a\n\
      +  - \".inf\": a\n\
      +  - \"-.inf\": a\n\
      +  - \".nan\": a\n\
      +  limits:\n\
      +  - 9223372036854775807\n\
      +  - 9223372036854776000\n\
      +  - 1.8446744073709552e+19\n\
      +  - +0x8000000000000000\n\
      +  - -0x8000000000000001\n\
      +  nulls:\n\
      +  - null\n\
      +  - null\n\
      +  - null\n\
      +  - null\n\
      +  - nULL\n\
      +  - _word\n\
      +  - /path\n\
      +  tagged:\n\
      +  - 9007199254740992\n\
      +  - 9007199254740993\n\
      +  - \"5\"\n\
      +  - 16\n\
      +  - \"6\"\n\
      +  - \"yes\"\n\
      +  - 7\n\
      +  truths:\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - true\n\
      +  - oN\n\
      +  untruths:\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - false\n\
      +  - oFF\n\
      +  whole-floats:\n\
      +  - 1000000000000000\n\
      +  - 10000000000000000\n\
      +  - 15000000000000000\n\
      +  - -125000000000000000\n\
      +  - 9200000000000000000\n\
      +  - 9223372036854776000\n\
      +  - -9.223372036854776e+18\n\
      +  - 10\n\
      +  whole-keys:\n\
      +  - \"9223372036854775807\": a\n\
      +  - \"-1\": a\n\
      +  - \"1000000\": a\n\
      +  - \"1e+06\": a\n\
      +  - \"2\": a\n\
      +  word-keys:\n\
      +  - \"true\": a\n\
      +  - \"false\": a\n\
      +  - \"y\": a\n\
      +  - \"\": a\n\
      +  - \"on\": a\n\
      +  - hi: a\n\
      +  - _b: a\n\
      +  zeros:\n\
      +  - \"-0\": a\n\
      +    \"0\": b\n\
      +  - \"-0\": a\n\
      +  - \"0\": a\n\
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.surrogates <tmp>/MERGED-2/example.com.v1.Gear.shop.surrogates\n\
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.surrogates\n\
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.surrogates\n\
      @@ -0,0 +1,12 @@\n\
      +apiVersion: example.com/v1\n\
      +kind: Gear\n\
      +metadata:\n\
      +  creationTimestamp: \"<time-step-50>\"\n\
      +  generation: 1\n\
      +  name: surrogates\n\
      +  namespace: shop\n\
      +  uid: <uid-5>\n\
      +spec:\n\
      +  half: �\n\
      +  no-escape: \\ud83d\n\
      +  pair: \"\\U0001F600\"\n\
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.written-anew <tmp>/MERGED-2/example.com.v1.Gear.shop.written-anew\n\
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.written-anew\n\
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.written-anew\n\
      @@ -0,0 +1,22 @@\n\
      +apiVersion: example.com/v1\n\
      +kind: Gear\n\
      +metadata:\n\
      +  creationTimestamp: \"<time-step-50>\"\n\
      +  generation: 1\n\
      +  name: written-anew\n\
      +  namespace: shop\n\
      +  uid: <uid-6>\n\
      +spec:\n\
      +  escapes:\n\
      +  - 'é\u2028'\n\
      +  - é\n\
      +  like-yaml:\n\
      +  - fish &chips\n\
      +  - wow ! indeed\n\
      +  - a!,\n\
      +  longer-key:\n\
      +    ? kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk\n\
      +    : a\n\
      +  longest-plain-key:\n\
      +    ? kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk\n\
      +    : a\n"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/read
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-7>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/refused
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server (BadRequest): error decoding YAML: error converting YAML to JSON: yaml: control characters are not allowed
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/refused
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get

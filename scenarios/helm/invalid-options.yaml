description: >-
  `sluiceway check` reads options, keys of `set` and files. Each stack is named after its mistake, or after what is valid
  although it looks like one.
example: helm-cases
repository: octo-org/shop
steps:
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: cases, name: chart-empty, tool: helm, options: {release: a, namespace: shop, chart: ""}}
        - {path: cases, name: chart-number, tool: helm, options: {release: a, namespace: shop, chart: 1}}
        - {path: cases, name: chart-tab, tool: helm, options: {release: a, namespace: shop, chart: "./a\tb"}}
        - {path: cases, name: chart-backslash, tool: helm, options: {release: a, namespace: shop, chart: './a\b'}}
        - {path: cases, name: chart-padded, tool: helm, options: {release: a, namespace: shop, chart: "./ "}}
        - {path: cases, name: chart-absolute, tool: helm, options: {release: a, namespace: shop, chart: /charts/web}}
        - {path: cases, name: chart-http, tool: helm, options: {release: a, namespace: shop, chart: "http://charts.test/web"}}
        - {path: cases, name: chart-https, tool: helm, options: {release: a, namespace: shop, chart: "https://charts.test/web"}}
        - {path: cases, name: chart-tagged, tool: helm, options: {release: a, namespace: shop, chart: "oci://registry.test/web:1.0.0"}}
        - {path: cases, name: chart-tagged-inside, tool: helm, options: {release: a, namespace: shop, chart: "oci://registry.test/web:1/a"}}
        - {path: cases, name: chart-three-parts, tool: helm, options: {release: a, namespace: shop, chart: a/b/c}}
        - {path: cases, name: chart-only-a-name, tool: helm, options: {release: a, namespace: shop, chart: web}}
        - {path: cases, name: version-of-local, tool: helm, options: {release: a, namespace: shop, chart: ./, version: 1.0.0}}
        - {path: cases, name: version-missing, tool: helm, options: {release: a, namespace: shop, chart: stable/web}}
        - {path: cases, name: version-missing-in-repository, tool: helm, options: {release: a, namespace: shop, chart: web, repository: "https://charts.test"}}
        - {path: cases, name: version-range, tool: helm, options: {release: a, namespace: shop, chart: stable/web, version: 1.x}}
        - {path: cases, name: repository-of-local, tool: helm, options: {release: a, namespace: shop, chart: ./, repository: "https://charts.test"}}
        - {path: cases, name: repository-oci, tool: helm, options: {release: a, namespace: shop, chart: web, version: 1.0.0, repository: "oci://registry.test"}}
        - {path: cases, name: repository-login, tool: helm, options: {release: a, namespace: shop, chart: web, version: 1.0.0, repository: "https://user@charts.test"}}
        - {path: cases, name: repository-query, tool: helm, options: {release: a, namespace: shop, chart: web, version: 1.0.0, repository: "https://charts.test/?a"}}
        - {path: cases, name: jobs-without-wait, tool: helm, options: {release: a, namespace: shop, chart: ./, waitForJobs: true, wait: false}}
        - {path: cases, name: release-capital, tool: helm, options: {release: Web, namespace: shop, chart: ./}}
        - path: cases
          name: file-names
          tool: helm
          options:
            release: a
            namespace: shop
            chart: ./
            valuesFiles:
              - ""
              - 'a\b.yaml'
              - " - "
              - -a.yaml
              - /a.yaml
              - c:a.yaml
              - valid/a:b/c.yaml
              - a,b.yaml
              - 100%.yaml
              - values/
              - values/a/.
              - values/a/..
        - path: cases
          name: set-keys
          tool: helm
          options: {release: a, namespace: shop, chart: ./}
          set:
            "a b": 1
            "ports[0]": 1
            ports.0: 1
            same.path: 1
            'same["path"]': 1
            parent: 1
            parent.child: 1
            parent.child.grandchild: 1
            # The next key has 199 parts, and the last one 200.
            a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a: 1
            b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b.b: 1
  - {check: recorded, name: options}
  - {write: files/no-chart/values.yaml, text: "{}"}
  - {write: files/list/Chart.yaml, text: "# A comment.\n  \n- an item\n"}
  - {write: files/directory/Chart.yaml/file, text: ""}
  - {write: files/stable/web/Chart.yaml, text: "{}"}
  - {write: files/web/Chart.yaml, text: "{}"}
  - {write: files/unclosed.yaml, text: "a: 1\nb: [2\n"}
  - {write: files/conflict.yaml, text: "a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> other\n"}
  - {write: files/odd-tag.yaml, text: "a: 1\nb: !!int text\n"}
  - {write: files/list-as-key.yaml, text: "a: 1\n[b]: 2\n"}
  - {write: files/merges-a-number.yaml, text: "a:\n  <<: 1\n"}
  - {write: files/no-break-indent.yaml, text: "a:\n\u00a0\u00a0b: 1\n"}
  - {write: files/no-break-after-colon.yaml, text: "a:\u00a01\n"}
  - {write: files/unknown-version.yaml, text: "%YAML 9.9\n---\na: 1\n"}
  - {write: files/template.yaml, text: "a: 1\nb: {{ .Values.b }}\n"}
  - {write: files/valid-and-empty.yaml, text: "# Nothing.\n"}
  - {write: binary/file, text: ""}
  - {pack: binary, to: files/binary.yaml}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: files, name: chart-outside, tool: helm, options: {release: a, namespace: shop, chart: ../../elsewhere}}
        - {path: files, name: chart-missing, tool: helm, options: {release: b, namespace: shop, chart: ./missing}}
        - {path: files, name: chart-is-a-file, tool: helm, options: {release: c, namespace: shop, chart: ./unclosed.yaml}}
        - {path: files, name: chart-without-metadata, tool: helm, options: {release: d, namespace: shop, chart: ./no-chart}}
        - {path: files, name: metadata-is-a-list, tool: helm, options: {release: e, namespace: shop, chart: ./list}}
        - {path: files, name: metadata-is-a-directory, tool: helm, options: {release: f, namespace: shop, chart: ./directory}}
        - {path: files, name: remote-is-shadowed, tool: helm, options: {release: g, namespace: shop, chart: stable/web, version: 1.0.0}}
        - {path: files, name: valid-beside-its-name, tool: helm, options: {release: h, namespace: shop, chart: web, version: 1.0.0, repository: "https://charts.test"}}
        - {path: files/web, name: parent-is-no-chart, tool: helm, options: {release: i, namespace: shop, chart: ..}}
        - path: files
          name: values-files
          tool: helm
          options:
            release: j
            namespace: shop
            chart: ./web
            valuesFiles:
              - ../../outside.yaml
              - no-chart
              - unclosed.yaml/below.yaml
              - unclosed.yaml
              - conflict.yaml
              - odd-tag.yaml
              - list-as-key.yaml
              - merges-a-number.yaml
              - no-break-indent.yaml
              - no-break-after-colon.yaml
              - unknown-version.yaml
              - template.yaml
              - binary.yaml
              - valid-and-empty.yaml
              - valid-and-missing.yaml
  - {check: recorded, name: files}
  - remove: files
  # The chart reads encrypted files by name, by glob and in a subchart, which is also its local dependency.
  - {write: encrypted/Chart.yaml, text: "{apiVersion: v2, name: encrypted, version: 1.0.0, dependencies: [{name: part, repository: 'file://charts/part'}]}"}
  - {write: encrypted/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - write: encrypted/charts/part/values.yaml
    text: &encrypted |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - {write: "encrypted/named[1].yaml", text: *encrypted}
  - {write: encrypted/named1.yaml, text: *encrypted}
  - {write: encrypted/files/b.yaml, text: *encrypted}
  - {write: encrypted/files/a/deep.yaml, text: *encrypted}
  - {write: encrypted/files/c.yaml, text: *encrypted}
  - {write: encrypted/templates/b.yaml, text: *encrypted}
  - {write: encrypted/templates/a/deep.yaml, text: *encrypted}
  - {write: encrypted/templates/reads.yaml, text: '{{ .Files.Get "named[1].yaml" }}{{ .Files.Glob "files/**" }}'}
  - write: encrypted/templates/allowed.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: allowed, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  - {write: cases/values.yaml, text: "{list: [1], overridden: [1], nested: {list: [1]}}"}
  - {write: cases/given.yaml, text: '{overridden: {a: 1}, "quoted\"key": [1]}'}
  - {write: remote/with-values/values.yaml, text: "{}"}
  - {write: remote/without-values/README.md, text: Not a stack.}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: encrypted, tool: helm, options: {release: encrypted, namespace: shop, chart: ./}}
        - {path: encrypted, name: destroyed, tool: helm, destroy: true, options: {release: destroyed, namespace: shop, chart: ./, valuesFiles: [missing.yaml]}}
        - {path: remote/*, tool: helm, options: {release: "${dir}", namespace: shop, chart: stable/web, version: 1.0.0}}
        - {path: cases, name: missing-file, tool: helm, options: {release: a, namespace: shop, chart: ./, valuesFiles: [given.yaml, missing.yaml]}}
        - {path: cases, name: same-release, tool: helm, options: {release: a, namespace: shop, chart: ./}}
        - path: cases
          name: set-through-lists
          tool: helm
          options: {release: b, namespace: shop, chart: ./, valuesFiles: [given.yaml]}
          set: {list.a: 1, overridden.a: 1, nested.list.a: 1, '["quoted\"key"].a': 1}
        - {path: cases, name: only-timeout, tool: helm, options: {release: c, namespace: shop, chart: ./, timeout: 30}}
        - {path: cases, name: only-limit, tool: helm, deployTimeout: 1, options: {release: d, namespace: shop, chart: ./}}
        - {path: cases, name: just-fits, tool: helm, deployTimeout: 20, options: {release: e, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: long-limit, tool: helm, deployTimeout: 19, options: {release: f, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: middle-limit, tool: helm, deployTimeout: 6, options: {release: g, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: short-limit, tool: helm, deployTimeout: 1, options: {release: h, namespace: shop, chart: ./, timeout: 10}}
        - {path: cases, name: no-rollback, tool: helm, deployTimeout: 10, options: {release: i, namespace: shop, chart: ./, timeout: 10, rollback: false}}
  - {check: recorded, name: warnings}

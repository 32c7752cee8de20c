description: >-
  Files and kustomizations in the layouts that are accepted, stacks without manifests, and values that the diff prints
  in each of YAML's styles. The inputs show what kubectl is given.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: ., tool: kubectl, options: {namespace: shop, allowEmpty: true}}
  - {path: layouts, tool: kubectl, options: {namespace: shop, concurrency: 3}}
  - {path: tree, tool: kubectl, options: {namespace: shop, recursive: true}}
  - {path: files/styles.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: empty/missing, tool: kubectl, options: {namespace: shop, allowEmpty: true}}
  - {path: empty/nested, tool: kubectl, options: {namespace: shop, allowEmpty: true, prune: true}}
  - {path: empty/comments, tool: kubectl, options: {namespace: shop, allowEmpty: true}}
  - {path: empty/kustomization, tool: kubectl, options: {namespace: shop, allowEmpty: true}}
  - {path: vendor/module, tool: kubectl, options: {namespace: shop, allowEmpty: true}}
  - {path: files/twice.yaml, tool: kubectl}
  - {path: files/deep.json, tool: kubectl}
  - {path: overlays/reads, tool: kubectl, options: {namespace: shop}}
  - {path: overlays/missing-base, tool: kubectl}
  - {path: overlays/literal-as-file, tool: kubectl}
  - {path: overlays/false-space, tool: kubectl}
  - {path: overlays/broken-kustomization, tool: kubectl}
  - {path: overlays/marked-piece, tool: kubectl}
  - {path: overlays/document-end, tool: kubectl}
  - {path: overlays/directive, tool: kubectl}
  - {path: overlays/indented, tool: kubectl}
steps:
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: scalars}, spec: {same: a, word: a, number: 1, flag: true, quoted: '1', spaced: a b, gone: a, to-null: a, colon: 'a: b'}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: blocks}, spec: {same: {a: {b: c}}, nested: {same: a, deep: {same: a, changed: a}}, to-map: a, to-word: {a: b}, to-empty: {a: b}, list: [a, {b: c}, [d]], same-list: [a]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: texts}, spec: {lines: "a\n\n--- b\n+++ c\nkey: d\n", indented: " a\nb", same: "a\n- b\n", folded: 'a long line that kubectl folds, because it has more than eighty characters, and some more'}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: odd-keys}, spec: {word: {'yes': a, same: a}, spaced: {a b: a, same: a}, second: {a: a, b c: a}, dash: {a: a, '-b': a}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: odd-break}, spec: {same: "a\u2028b", changed: a}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - remove: deployed.yaml
  - write: files/styles.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: scalars}, spec: {same: a, word: b, number: 1.5, flag: false, quoted: 1, spaced: a c, new: a, to-null: null, colon: 'a: c'}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: blocks}, spec: {same: {a: {b: c}}, nested: {same: a, deep: {same: a, changed: b}}, to-map: {a: b}, to-word: a, to-empty: {}, list: [a, {b: d}, [e]], same-list: [a], new: {a: {b: c}}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: texts}, spec: {lines: "a\n\n--- c\n+++ c\nkey: d\n", indented: " a\nc", same: "a\n- b\n", folded: 'a long line that kubectl folds, because it has more than eighty characters, and yet more'}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: odd-keys}, spec: {word: {'yes': b, same: a}, spaced: {a b: b, same: a}, second: {a: a, b c: b}, dash: {a: a, '-b': b}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: odd-break}, spec: {same: "a\u2028b", changed: b}}
  - write: layouts/1-first.json
    text: " \n{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"json\"}}  # kept\n...\n"
  - write: layouts/2-empty.yaml
    text: ''
  - write: layouts/3-separators.yml
    text: "# Only a comment.\n---   \n---\t# spaced\u00a0\n# before\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: separators}\n---\n# after"
  - write: layouts/4-lists.json
    text: |
      {"apiVersion": "v1", "kind": "List", "items": []}
      {"apiVersion": "v1", "kind": "ConfigMapList", "items": [
        {"metadata": {"name": "typed"}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "own-kind"}}]}
  # Only JSON has this escape, so the key that stands twice is noted at the first line.
  - write: layouts/5-twice.json
    text: |
      ---
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "twice"},
       "data": {"a": "\ud83d\ude00", "a": "b"}}
  - write: layouts/6-breaks.yaml
    text: "---\n{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"read-as-yaml\"}, \"data\": {\"a\": \"b\u0085c\"}}\n"
  - write: layouts/7-breaks.json
    text: "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"read-as-json\"}, \"data\": {\"a\": \"b\u0085c\"}}\n"
  - write: layouts/8-mark-in-value.yaml
    text: "apiVersion: v1\rkind: ConfigMap\r\r\nmetadata: {name: mark-in-value}\ndata: {a: \"b\ufeffc\"}\n"
  - {write: layouts/README.txt, text: Not a manifest.}
  - {write: layouts/directory.yaml/not-read.yaml, text: Not a manifest.}
  - {write: tree/b.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: third}}'}
  - {write: tree/a.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: second}}'}
  - {write: tree/a/z.yml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: first}}'}
  - {write: tree/a/README.txt, text: Not a manifest.}
  - {write: empty/nested/below/a.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: below}}'}
  - {write: empty/comments/a.yaml, text: '# Nothing yet.'}
  - {write: empty/kustomization/kustomization.yml, text: 'resources: []'}
  - {write: .gitmodules, text: "[submodule \"module\"]\n  path = vendor/module\n"}
  # Only kubectl knows that the context's namespace is default.
  - write: files/twice.yaml
    text: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: twice}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: twice, namespace: default}, data: {a: b}}
  - write: files/deep.json
    text: '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "deep"}, "data": [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]}'
  - write: overlays/reads/kustomization.yaml
    text: |
      resources: [../../base, ../../base/../shared, empty.yaml]
      configMapGenerator: [{name: local, files: [key=local.txt], options: {disableNameSuffixHash: true}}]
      patches:
        - patch: |
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: base, labels: {a: b}}
  - {write: overlays/reads/local.txt, text: a}
  - {write: overlays/reads/empty.yaml, text: "---\n# Nothing.\n---\n"}
  - {write: base/Kustomization, text: "resources: [a.yaml]\ncommonAnnotations: {here: ., outside: ../.., empty: '', assigned: a=}"}
  - {write: base/a.yaml, text: "\ufeff# A comment.\r\n---\r\napiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: base}\r\n---\r\n"}
  - {write: shared/kustomization.yaml, text: 'configMapGenerator: [{name: shared, files: [key=a.txt]}]'}
  - {write: shared/a.txt, text: a}
  - {write: overlays/missing-base/kustomization.yaml, text: "resources: [../../gone, ../missing-base/.]\nconfigMapGenerator: [{name: a, files: [key=../../shared/a.txt]}]"}
  - write: overlays/literal-as-file/kustomization.yaml
    text: |
      # kustomize quotes the entries in its error. A path may be shown.
      secretGenerator:
        - name: a
          Files: [password=CANARY-credentials-as-file, key=keys/missing, missing]
  - {write: overlays/false-space/kustomization.yaml, text: 'resources: [a.yaml]'}
  - {write: overlays/false-space/a.yaml, text: "kind: a\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n\u00a0\u00a0name: a\n"}
  - {write: overlays/broken-kustomization/kustomization.yaml, text: "namePrefix: a-\nresources: [a.yaml\n"}
  - {write: overlays/marked-piece/kustomization.yaml, text: 'generators: [a.yaml]'}
  - {write: overlays/marked-piece/a.yaml, text: "kind: a\r\n---\r\n\ufeff  kind: b\r\nmore: c\r\n"}
  - {write: overlays/document-end/kustomization.yaml, text: 'validators: [a.yaml]'}
  - {write: overlays/document-end/a.yaml, text: "kind: a\n...\nkind: b\n"}
  - {write: overlays/directive/kustomization.yaml, text: 'resources: [a.yaml]'}
  - {write: overlays/directive/a.yaml, text: "kind: a\n%YAML 1.1\nkind: b\n"}
  - {write: overlays/indented/kustomization.yaml, text: "  namePrefix: a-\nresources: [a.yaml]\n"}
  - preview: recorded
  - {diff: recorded, stack: empty/missing}

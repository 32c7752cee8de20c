description: >-
  Each stack has a file that kubectl or kustomize would refuse, or read only in part. Its name says how.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: files/nul-byte.yaml, tool: kubectl}
  - {path: files/control-character.yaml, tool: kubectl}
  - {path: files/text-after-separator.yaml, tool: kubectl}
  - {path: files/odd-break-in-separator.yaml, tool: kubectl}
  - {path: files/control-in-separator.yaml, tool: kubectl}
  - {path: files/hidden-separator.yaml, tool: kubectl}
  - {path: files/joined-files.yaml, tool: kubectl}
  - {path: files/false-space.yaml, tool: kubectl}
  - {path: files/text-after-json.yaml, tool: kubectl}
  - {path: files/text-after-end.yaml, tool: kubectl}
  - {path: files/end-before-start.yaml, tool: kubectl}
  - {path: files/directive.yaml, tool: kubectl}
  - {path: files/bad-indentation.yaml, tool: kubectl}
  - {path: files/template.yaml, tool: kubectl}
  - {path: files/merge-conflict.yaml, tool: kubectl}
  - {path: files/lfs-pointer.yaml, tool: kubectl}
  - {path: files/only-a-word.yaml, tool: kubectl}
  - {path: files/undefined-alias.yaml, tool: kubectl}
  - {path: files/alias-in-its-anchor.yaml, tool: kubectl}
  - {path: files/alias-bomb.yaml, tool: kubectl}
  - {path: files/too-deep.yaml, tool: kubectl}
  - {path: files/merged-scalar.yaml, tool: kubectl}
  - {path: files/list-as-key.yaml, tool: kubectl}
  - {path: files/null-as-key.yaml, tool: kubectl}
  - {path: files/huge-key.yaml, tool: kubectl}
  - {path: files/number-and-text-key.yaml, tool: kubectl}
  - {path: files/nan-keys.yaml, tool: kubectl}
  - {path: files/zero-keys.yaml, tool: kubectl}
  - {path: files/infinity.yaml, tool: kubectl}
  - {path: files/wrong-tag.yaml, tool: kubectl}
  - {path: files/bad-binary.yaml, tool: kubectl}
  - {path: files/comma-after-tag.yaml, tool: kubectl}
  - {path: files/items-no-list.yaml, tool: kubectl}
  - {path: files/items-empty.yaml, tool: kubectl}
  - {path: files/list-without-kind.yaml, tool: kubectl}
  - {path: files/list-without-version.yaml, tool: kubectl}
  - {path: files/item-no-object.yaml, tool: kubectl}
  - {path: files/list-in-list.yaml, tool: kubectl}
  - {path: files/empty-list.yaml, tool: kubectl}
  - {path: files/twice.yaml, tool: kubectl}
  - {path: files/twice-in-json.yaml, tool: kubectl}
  - {path: files/twice-by-namespace.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: files/no-name.yaml, tool: kubectl}
  - {path: files/no-kind.yaml, tool: kubectl}
  - {path: files/no-version.yaml, tool: kubectl}
  - {path: files/generated-name.yaml, tool: kubectl}
  - {path: overlays/lone-cr, tool: kubectl}
  - {path: overlays/odd-break, tool: kubectl}
  - {path: overlays/two-kustomizations, tool: kubectl}
  - {path: overlays/ended-early, tool: kubectl}
  - {path: overlays/outside-the-repo, tool: kubectl}
  - {path: overlays/ambiguous-keys, tool: kubectl}
  - {path: overlays/not-yaml, tool: kubectl}
steps:
  - write: files/nul-byte.yaml
    text: "# one\nkind: \u0000\n"
  - write: files/control-character.yaml
    text: "# one\nkind: \u0001\n"
  - write: files/text-after-separator.yaml
    text: |
      # one
      --- kind: a
  - write: files/odd-break-in-separator.yaml
    text: "# one\n--- # two\u2028kind: a\n"
  - write: files/control-in-separator.yaml
    text: "# one\n--- # \u0001\n"
  - write: files/hidden-separator.yaml
    text: "# one\nkind: a\u0085---\nkind: b\n"
  - write: files/joined-files.yaml
    text: "kind: a\n\ufeffkind: b\n"
  - write: files/false-space.yaml
    text: "# one\n---\nmetadata:\n\u00a0\u00a0name: a\n"
  - write: files/text-after-json.yaml
    text: |
      ---
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}

      more
  - write: files/text-after-end.yaml
    text: |
      # one
      ---
      kind: a
      ...
      kind: b
  - write: files/end-before-start.yaml
    text: |
      # one
      ...
      kind: a
  - write: files/directive.yaml
    text: |
      # one
      %YAML 1.1
      ---
      kind: a
  - write: files/bad-indentation.yaml
    text: |
      # one
      ---
      kind: a
      metadata:
          name: a
        labels: {}
  - write: files/template.yaml
    text: |
      # one
      ---
      kind: a
      metadata:
        name: {{ .Values.name }}
  - write: files/merge-conflict.yaml
    text: |
      # one
      ---
      <<<<<<< HEAD
  - write: files/lfs-pointer.yaml
    text: |
      version https://git-lfs.github.com/spec/v1
      oid sha256:4d7a
      size 12
  - write: files/only-a-word.yaml
    text: |
      # one
      ---
      word
  - write: files/undefined-alias.yaml
    text: |
      kind: a
      password: *CANARY-credentials
  - write: files/alias-in-its-anchor.yaml
    text: |
      kind: a
      spec: &loop [*loop]
  - write: files/alias-bomb.yaml
    text: |
      a: &a [x, x, x, x, x, x, x, x]
      b: &b [*a, *a, *a, *a, *a, *a, *a, *a]
      c: &c [*b, *b, *b, *b, *b, *b, *b, *b]
      d: &d [*c, *c, *c, *c, *c, *c, *c, *c]
  - write: files/too-deep.yaml
    text: |
      kind: a
      spec: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
  - write: files/merged-scalar.yaml
    text: |
      kind: a
      <<: [word]
  - write: files/list-as-key.yaml
    text: |
      kind: a
      [b]: c
  - write: files/null-as-key.yaml
    text: |
      kind: a
      ~: c
  - write: files/huge-key.yaml
    text: |
      kind: a
      9223372036854775808: c
  - write: files/number-and-text-key.yaml
    text: |
      1: a
      '1': b
  - write: files/nan-keys.yaml
    text: |
      .nan: a
      .NaN: b
  - write: files/zero-keys.yaml
    text: |
      0.0: a
      -0.0: b
  - write: files/infinity.yaml
    text: |
      kind: a
      size: -.inf
  - write: files/wrong-tag.yaml
    text: |
      kind: a
      size: !!int many
  - write: files/bad-binary.yaml
    text: |
      kind: a
      size: !!binary a*b=
  - write: files/comma-after-tag.yaml
    text: |
      kind: a
      size: [!!str, b]
  - write: files/items-no-list.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      items: word
  - write: files/items-empty.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      items: []
  - write: files/list-without-kind.yaml
    text: |
      apiVersion: v1
      items: [{kind: a}]
  - write: files/list-without-version.yaml
    text: |
      kind: List
      items: [{kind: a}]
  - write: files/item-no-object.yaml
    text: |
      apiVersion: v1
      kind: List
      items: [word]
  - write: files/list-in-list.yaml
    text: |
      apiVersion: v1
      kind: List
      items: [{items: []}]
  - write: files/empty-list.yaml
    text: |
      apiVersion: v1
      kind: List
      metadata: {name: a}
      items: []
  - write: files/twice.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      ---
      # again
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
  - write: files/twice-in-json.yaml
    text: |
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}

      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
  - write: files/twice-by-namespace.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, namespace: shop}
  - write: files/no-name.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
  - write: files/no-kind.yaml
    text: |
      apiVersion: v1
      metadata: {name: a}
  - write: files/no-version.yaml
    text: |
      kind: ConfigMap
      metadata: {name: a, generateName: a-}
  - write: files/generated-name.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {generateName: a-}
  - write: overlays/lone-cr/kustomization.yaml
    text: "resources: [a.yaml]\n"
  - write: overlays/lone-cr/a.yaml
    text: "kind: a\r---\rkind: b\r"
  - write: overlays/odd-break/kustomization.yaml
    text: "Resources: [../lone-cr/kustomization.yaml, a.yaml]\n"
  - write: overlays/odd-break/a.yaml
    text: "kind: a\n--- # b\u2028kind: b\n"
  - write: overlays/two-kustomizations/kustomization.yaml
    text: |
      namePrefix: a-
      ---
      resources: [a.yaml]
  - write: overlays/ended-early/kustomization.yaml
    text: "bases: [base]\n"
  - write: overlays/ended-early/base/kustomization.yaml
    text: "components: [.., a.yaml]\n"
  - write: overlays/ended-early/base/a.yaml
    text: |
      kind: a
      ---
        kind: b
      metadata: {}
  - write: overlays/outside-the-repo/kustomization.yaml
    text: "transformers: ['', ../../..]\n"
  - write: overlays/ambiguous-keys/kustomization.yaml
    text: |
      1: a
      '1': b
  - write: overlays/not-yaml/kustomization.yaml
    text: "resources: [a.yaml]\n"
  - write: overlays/not-yaml/a.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      ---
      kind: a
       name: b
  - preview: recorded

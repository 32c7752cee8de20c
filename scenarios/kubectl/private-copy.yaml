description: >-
  The private copy in which kustomize runs has each kind of file that a kustomization can name, with set filled in. The
  name UNUSED, or a mistake, fails each stack before a cluster is asked.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - {path: overlay, tool: kubectl, set: {TAG: "1.0", COUNT: 3, NAMES: {value: [ü]}, NESTED: {value: ["a \"${TAG}\""]}, UNUSED: a}}
  - {path: spellings, tool: kubectl, set: {TAG: "1.0", COUNT: 3}}
  - {path: not-yaml.yaml, tool: kubectl, set: {TAG: "1.0"}}
  - {path: bad-escape.json, tool: kubectl, set: {TAG: "1.0"}}
  - {path: left-in-a-key.yaml, tool: kubectl, set: {TAG: "1.0"}}
  - {path: no-kustomization, tool: kubectl}
  - {path: odd-entries, tool: kubectl}
steps:
  - write: overlay/kustomization.yaml
    text: |
      resources: [maps.yaml]
      bases: [../base]
      components: [../component]
      configurations: [configuration.yaml]
      crds: [definitions.json]
      patchesStrategicMerge:
        - merge-${TAG}.yaml
        - '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {inline: "${TAG}"}}'
      patchesJson6902: [{path: operations.yaml, target: {version: v1, kind: ConfigMap, name: a}}]
      patches: [{path: operations.yaml, target: {name: b}}]
      replacements: [{path: replacement.yaml}]
      generators:
        - generator.yaml
        - |
          {apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: inline}, literals: ['tag=${TAG}'], files: [of-inline-plugin.txt]}
      transformers:
        - ../plugins
        - |
          {apiVersion: builtin, kind: PatchTransformer, metadata: {name: inline}, target: {name: a}, patch: '- {op: add, path: /data/of-plugin, value: "${TAG}"}'}
      validators: [validator.yaml]
      configMapGenerator:
        - {name: single-env-file, env: filled.env}
        - {name: unchanged-env-file, env: plain.env}
        - {name: capitals, Envs: [plain.env, filled.env], Literals: ["first=${TAG}"]}
        - name: quotes
          literals: ["single='${TAG}'", "unequal=\"${TAG}'", "letters=a${TAG}a", "lone-${TAG}=\"", "empty-${TAG}=''", "equals=a=${TAG}"]
  # A manifest's own `literals` and `patch` are ordinary strings.
  - write: overlay/maps.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {literals: "a=${TAG}", patch: "a: ${TAG}", path: not-read.txt}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {no-placeholder: 'as it is'}}
      ---
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: c}
      spec:
        ${COUNT}: a key stays a string
        typed: ${COUNT}
        suffix: ${COUNT}x
        list: of ${NAMES}
        nested: ${NESTED}
        nested-as-text: of ${NESTED}
        folded: >
          ${TAG}
        two-lines: "${TAG}
          more"
  - {write: overlay/not-read.txt, text: "Nothing names this file.\n"}
  - {write: overlay/configuration.yaml, text: "namePrefix: []\n"}
  - {write: overlay/definitions.json, text: "{}\n"}
  - {write: overlay/merge-1.0.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {literals: 'b=${TAG}'}}\n"}
  - {write: overlay/operations.yaml, text: "- {op: add, path: /data/operation, value: '${TAG}'}\n"}
  - {write: overlay/replacement.yaml, text: "{source: {name: a}, targets: [{select: {name: b}, fieldPaths: [data.no-placeholder]}]}\n"}
  - {write: overlay/generator.yaml, text: "{apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: of-file}, literals: ['tag=${TAG}'], envs: [of-plugin.env]}\n"}
  - {write: overlay/of-plugin.env, text: "a=b\n"}
  - {write: overlay/of-inline-plugin.txt, text: "${TAG}\n"}
  - {write: overlay/validator.yaml, text: "{apiVersion: builtin, kind: LabelTransformer, metadata: {name: a}}\n"}
  - {write: overlay/plain.env, text: "plain=a\n"}
  - {write: overlay/filled.env, text: "\ufeffkey-${TAG}=a=b\r\n  indented=a \r\n#comment=${TAG}\n\n"}
  - {write: base/kustomization.yaml, text: "configMapGenerator: [{name: of-base, envs: [plain.env]}]  # not written anew\n"}
  - {write: base/plain.env, text: "plain=a\n"}
  - {write: component/kustomization.yaml, text: "{kind: Component, secretGenerator: [{name: of-component, files: [key=secret.txt]}]}\n"}
  - {write: component/secret.txt, text: "a\n"}
  - {write: plugins/kustomization.yaml, text: "resources: [patches.yaml]\n"}
  - write: plugins/patches.yaml
    text: |
      {apiVersion: builtin, kind: PatchJson6902Transformer, metadata: {name: a}, target: {name: a}, jsonOp: '- {op: add, path: /data/op, value: "${TAG}"}'}

  # kustomize refuses the literal, which does not matter for the copy.
  - {write: spellings/kustomization.yaml, text: "resources: [marked.yaml, values.json]\nconfigMapGenerator: [{name: a, literals: ['${TAG}']}]\n"}
  - {write: spellings/marked.yaml, text: "\ufeffapiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: marked}\r\ndata:\r\n  a: '${TAG}'\r\n  b: |\r\n    no line break at the end"}
  - write: spellings/values.json
    text: |
      ---
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "\u0061"}, "data": {"${COUNT}": "${COUNT}"}}
  - {write: not-yaml.yaml, text: "a: [\"${TAG}\"\n"}
  - {write: bad-escape.json, text: "{\"a\": \"\\q${TAG}\"}\n"}
  - {write: left-in-a-key.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {!!binary JHtUQUd9: a}}\n"}
  - {write: no-kustomization/kustomization.yaml, text: "resources: [directory]\n"}
  - {write: no-kustomization/directory/notes.txt, text: "Nothing.\n"}
  - {write: odd-entries/kustomization.yaml, text: "resources: [1, \"a\\0b\", ../missing.yaml]\n"}
  - preview: recorded

description: >-
  How each value of `set` is written to the private stack file, which the snapshot shows, and which outputs a source is
  known to declare. Each key is a case, and its name says which. Only the first stack exists in the backend.
example: pulumi-cases
repository: octo-org/shop
showInputs: true
showInternals: true
values: true
stacks:
  # A program in YAML decodes a value that is valid JSON. So a string is quoted, unless it is declared as another type.
  - path: typed
    name: dev
    tool: pulumi
    set:
      typedString: '1.10'
      typedNumber: '3'
      qualifiedNumber: '3'
      bareString: '1.10'
      bareNumber: '3'
      defaultString: '1.10'
      defaultNumber: '3'
      noDefault: '1.10'
      olderString: '1.10'
      olderNumber: '3'
      undeclared: '"é 😀"'
      other:namespace: '1.10'
      list: {value: [a, 1]}
      declaredSecret: {value: {user: CANARY-secret-user, password: CANARY-secret-password}}
  - {path: python, name: needs-json, tool: pulumi, set: {notQuoted: '1.10', list: {value: [safe, {'<<': 1}]}}}
  - {path: python, name: too-deep, tool: pulumi, set: &tag {tag: v1}}
  - {path: json, name: escapes, tool: pulumi, set: {bareNull: '1.10', undeclared: '1.10', declaredSecret: CANARY-secret-declared, removedSecret: {value: null}}}
  - {path: json, name: blank, tool: pulumi, set: *tag}
  - {path: capital, name: not-deployed, tool: pulumi}
  - {path: capital, name: only-outputs, tool: pulumi}
  - {path: capital, name: only-a-resource, tool: pulumi}
  - {path: compiled, name: dev, tool: pulumi}
  - {path: merged, name: dev, tool: pulumi}
  # It waits for all of these. A note names only the output that its source surely does not declare.
  - path: reader
    name: waits
    tool: pulumi
    set:
      declared: {stack: 'capital:not-deployed', output: declared}
      undeclared: {stack: 'capital:not-deployed', output: undeclared}
      ofCompiler: {stack: 'compiled:dev', output: host}
      ofMerge: {stack: 'merged:dev', output: host}
      ofPython: {stack: 'python:too-deep', output: host}
  # These fail, because their sources are deployed and don't declare the output.
  - {path: reader, name: of-outputs, tool: pulumi, set: {host: {stack: 'capital:only-outputs', output: host}}}
  - {path: reader, name: of-resource, tool: pulumi, set: {host: {stack: 'capital:only-a-resource', output: host}}}
steps:
  - remove: lab
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  - {write: backend/.pulumi/stacks/typed/dev.json, text: '{"version": 3, "checkpoint": {}}'}
  - write: typed/Pulumi.yaml
    text: |
      name: typed
      runtime: yaml
      config:
        typedString: {type: string}
        typedNumber: {type: integer}
        typed:qualifiedNumber: 2
        bareString: text
        bareNumber: 2
        defaultString: {default: text, secret: false}
        defaultNumber: {default: 2}
        noDefault: {description: text}
        declaredSecret: {secret: true}
  - write: typed/Main.yaml
    text: |
      configuration:
        olderString: {type: String}
        olderNumber: {type: Number}
      outputs:
        strings: ['${typedString}', '${bareString}', '${defaultString}', '${olderString}', '${undeclared}']
        numbers: ['${typedNumber}', '${olderNumber}']
        noAsset: {hash: sealed like any other key}
  - write: typed/Pulumi.dev.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: python/Pulumi.yaml, text: '{name: python, runtime: python}'}
  - write: python/Pulumi.needs-json.yaml
    text: |
      encryptedkey: a2V5
      config: &circle
        <<: *circle
        kept: [12, 0x1F, 1.5e+3, 010]
  - {write: python/Pulumi.too-deep.yaml, text: "encryptionsalt: none\n---\n"}
  - write: json/Pulumi.json
    text: '{"name": "json", "runtime": "yaml", "config": {"declaredSecret": {"secret": true}, "removedSecret": {"secret": true}}}'
  - {write: json/Main.json, text: '{"config": {"bareNull": null}}'}
  - {write: json/Main.yaml, text: ''}
  - {write: json/Pulumi.escapes.json, text: '{"encryptionsalt": "none", "config": {"json:kept": "\ud83d\ude00"}}'}
  - {write: json/Pulumi.blank.json, text: "\n"}
  - {write: capital/Pulumi.yaml, text: '{name: capital, runtime: yaml, Outputs: {declared: x}}'}
  - {write: compiled/Pulumi.yaml, text: '{name: compiled, runtime: {name: yaml, options: {compiler: cat source.txt}}}'}
  - {write: merged/Pulumi.yaml, text: '{name: merged, runtime: yaml, outputs: {<<: {host: x}}}'}
  - {write: reader/Pulumi.yaml, text: '{name: reader, runtime: yaml}'}
  - {write: capital/Pulumi.not-deployed.yaml, text: *salt}
  - {write: capital/Pulumi.only-outputs.yaml, text: *salt}
  - {write: capital/Pulumi.only-a-resource.yaml, text: *salt}
  - {write: compiled/Pulumi.dev.yaml, text: *salt}
  - {write: merged/Pulumi.dev.yaml, text: *salt}
  - {write: reader/Pulumi.waits.yaml, text: *salt}
  - {write: reader/Pulumi.of-outputs.yaml, text: *salt}
  - {write: reader/Pulumi.of-resource.yaml, text: *salt}
  # A provider's outputs are not the stack's.
  - write: backend/.pulumi/stacks/capital/not-deployed.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:not-deployed::capital::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider", "outputs": {"declared": "x"}},
        {"urn": "urn:pulumi:not-deployed::capital::pulumi:pulumi:Stack::capital-not-deployed", "type": "pulumi:pulumi:Stack"}
      ]}}}
  - write: backend/.pulumi/stacks/capital/only-outputs.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-outputs::capital::pulumi:pulumi:Stack::capital-only-outputs", "type": "pulumi:pulumi:Stack", "outputs": {"declared": "x"}}
      ]}}}
  - write: backend/.pulumi/stacks/capital/only-a-resource.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-a-resource::capital::pulumi:pulumi:Stack::capital-only-a-resource", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:only-a-resource::capital::shelf:index:Item::lamp", "type": "shelf:index:Item", "custom": true, "id": "lamp-1"}
      ]}}}
  - {preview: recorded, name: typed, stack: 'typed:dev', environment: &job {PULUMI_BACKEND_URL: 'file://../backend'}}
  - {preview: recorded, name: needs-json, stack: 'python:needs-json', environment: *job}
  - {preview: recorded, name: escapes, stack: 'json:escapes', environment: *job}
  - {preview: recorded, name: blank, stack: 'json:blank', environment: *job}
  - {preview: recorded, name: waits, stack: 'reader:waits', environment: *job}
  - {preview: recorded, name: of-outputs, stack: 'reader:of-outputs', environment: *job}
  - {preview: recorded, name: of-resource, stack: 'reader:of-resource', environment: *job}
  # A backend that doesn't answer may keep the config itself, so that is tried first.
  - {preview: recorded, name: no-backend, stack: 'json:blank', environment: {PULUMI_BACKEND_URL: 'file://../absent'}}
  - {write: python/Pulumi.too-deep.yaml, text: "config: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]"}
  - {preview: recorded, name: too-deep, stack: 'python:too-deep', environment: *job}

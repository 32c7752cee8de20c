description: >-
  Stack files that the values of `set` can't be added to, one in JSON that they can, and a destroy beside a stack that
  names the same backend or another one.
example: pulumi-cases
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - {path: files, name: list, tool: pulumi, set: &set {tag: v1}}
  - {path: files, name: repeated-key, tool: pulumi, set: *set}
  - {path: files, name: list-as-key, tool: pulumi, set: *set}
  - {path: files, name: circular, tool: pulumi, set: {tag: "needs\tJSON\n"}}
  - {path: json, name: dev, tool: pulumi, set: *set}
  - {path: retired, name: dev, tool: pulumi, destroy: true}
  - {path: living, name: dev, tool: pulumi}
steps:
  - remove: lab
  - {write: files/Pulumi.yaml, text: "name: files\nruntime: yaml\n"}
  - write: retired/Pulumi.dev.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: files/Pulumi.list.yaml, text: "encryptionsalt: none\nconfig: [a]\n"}
  - {write: files/Pulumi.repeated-key.yaml, text: "encryptionsalt: none\nconfig: {a: 1, a: 2}\n"}
  - {write: files/Pulumi.list-as-key.yaml, text: "encryptionsalt: none\nconfig: {[a]: 1}\n"}
  - {write: files/Pulumi.circular.yaml, text: "encryptionsalt: none\nconfig: {a: &a [*a]}\n"}
  - {write: json/Pulumi.json, text: '{"name": "json", "runtime": "python"}'}
  - {write: json/__main__.py, text: "import pulumi\npulumi.export('tag', pulumi.Config().get('tag'))\n"}
  - write: json/Pulumi.dev.json
    text: '{"encryptionsalt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==", "config": null}'
  - {write: retired/Pulumi.yaml, text: "name: shop\nruntime: yaml\nbackend: {url: 'file://./state?no_tmp_dir=true'}\noutputs: {zone: north}\n"}
  - {write: living/Pulumi.yaml, text: "name: shop\nruntime: yaml\nbackend: {url: 'file://../retired/state/'}\n"}
  - {write: living/Pulumi.dev.yaml, text: *salt}
  - outside: [pulumi, stack, init, dev, --cwd=json]
  - outside: [pulumi, stack, init, dev, --cwd=retired]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=retired]
  - {preview: recorded, name: list, stack: "files:list"}
  - {preview: recorded, name: repeated-key, stack: "files:repeated-key"}
  - {preview: recorded, name: list-as-key, stack: "files:list-as-key"}
  - {preview: recorded, name: circular, stack: "files:circular"}
  - {preview: recorded, name: json, stack: "json:dev"}
  - {preview: recorded, name: same-backend, stack: "retired:dev"}
  - {edit: living/Pulumi.yaml, old: ../retired, new: "~"}
  - {preview: recorded, name: other-backend, stack: "retired:dev"}

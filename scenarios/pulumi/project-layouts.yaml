description: >-
  Projects that are found in several layouts, with what each reads elsewhere and what its approval covers. The hash
  changes if a file named "covered" is left out, or one named "ignored" is taken.
example: pulumi-cases
repository: octo-org/shop
steps:
  # A program in Python that is one file elsewhere, with its stack files in a third directory.
  - remove: lab/Pulumi.dev.yaml
  - {write: lab/Pulumi.yaml, text: '{name: lab, runtime: {name: python}, main: ../source/__main__.py, stackConfigDir: ../stacks}'}
  - write: source/__main__.py
    text: |
      import pulumi

      pulumi.export("revision", pulumi.CustomResource("shelf:index:Item", "lamp", {"revision": None}).revision)
      files = "covered-beside-program.txt", "covered-beside-project.txt"
  - write: stacks/Pulumi.dev.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: stacks/Pulumi.dev.deploy.yaml, text: 'settings: {}'}
  - {write: source/covered-beside-program.txt, text: x}
  - {write: lab/covered-beside-project.txt, text: x}
  - outside: [pulumi, stack, init, dev, --cwd=lab]

  # A program in YAML in a subdirectory, with assets and a function call.
  - {write: site/Pulumi.json, text: '{"name": "site", "runtime": "yaml", "main": "program", "description": "ignored.txt"}'}
  - write: site/Pulumi.dev.json
    text: '{"encryptionsalt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}'
  - write: site/program/Main.yaml
    text: |
      variables:
        owner: {fn::invoke: {function: shelf:getOwner, return: name}}
        notice: {fn::readFile: covered-notice}
        word: ignored-word
      resources:
        file:
          type: shelf:Item
          properties: {box: {fn::fileAsset: covered-asset}}
        archive:
          type: shelf:Item
          properties: {box: {fn::fileArchive: pages}, text: 'revision ${file.revision}'}
  - {write: 'site/program/covered-notice', text: x}
  - {write: 'site/program/covered-asset', text: x}
  - {write: 'site/program/pages/covered.html', text: x}
  - {write: 'site/program/pages/dist/covered.js', text: x}
  - {write: 'site/program/pages/.pulumi/ignored.json', text: x}
  - {write: 'site/program/ignored-word', text: x}
  - {write: 'site/program/ignored.txt', text: x}
  - {write: 'site/program/ignored.py', text: x}
  - {write: 'site/program/package.json', text: x}
  - outside: [pulumi, stack, init, dev, --cwd=site]

  # A program in the project file. It calls no function, so its approval has no limits. Its paths are computed.
  - write: inline/Pulumi.yaml
    text: |
      name: inline
      description: No part of the approval.
      runtime: yaml
      variables:
        name: covered-by-computed-path
        notice: {fn::readFile: './${name}'}
        candidate: covered-candidate
        scalars: [1, '1', true, 'true', plain, 'quoted', !!str 2, covered-in-list.txt]
        description: {b: 1, C: 2, a: 3}
      resources:
        login:
          type: pulumi:providers:shelf
          properties: {credentials: ignored-login.txt}
        lamp:
          type: shelf:Item
      outputs:
        revision: ${lamp.revision}
  - {write: inline/Pulumi.dev.deploy.yaml, text: *salt}
  - {write: 'inline/covered-by-computed-path', text: x}
  - {write: 'inline/covered-candidate', text: x}
  - {write: 'inline/covered-in-list.txt', text: x}
  - {write: 'inline/ignored-login.txt', text: x}
  - outside: [pulumi, stack, init, dev.deploy, --cwd=inline]

  # Local plugins, whose sources count in any language. Anchors and a merge key give the settings.
  - write: plugged/Pulumi.yml
    text: |
      x-name: &name plugged
      x-shared: &shared {runtime: yaml, name: overridden}
      <<: [*shared]
      name: *name
      plugins:
        providers: [{name: unused, path: ../plugins/provider}]
        analyzers: [{name: unused, path: ../plugins/analyzer}]
        languages: [{name: unused, path: language}]
  - {write: plugged/Main.json, text: '{"resources": {"lamp": {"type": "shelf:Item"}}}'}
  - {write: plugged/Pulumi.dev.yml, text: *salt}
  - {write: plugins/provider/covered.go, text: '"covered-schema.txt"'}
  - {write: 'plugins/provider/covered-schema.txt', text: x}
  - {write: 'plugins/provider/ignored.txt', text: x}
  - {write: 'plugins/analyzer/covered.sh', text: x}
  - {write: 'plugged/language/covered.py', text: x}
  - outside: [pulumi, stack, init, dev, --cwd=plugged]

  # Projects without a stack file have no row, even if they are broken.
  - {write: unused/empty/Pulumi.yaml, text: '{name: empty, runtime: yaml}'}
  - {write: unused/nameless/Pulumi.yaml, text: '{runtime: yaml}'}
  - {write: unused/list/Pulumi.yaml, text: '[name]'}
  - {write: unused/no-yaml/Pulumi.yaml, text: '{name'}
  - {write: unused/no-json/Pulumi.json, text: '{name'}
  - preview: recorded
    environment: {SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586}

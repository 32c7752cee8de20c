format: 2
scenario: destroy-files
description: The files that the approval of a destroy with a hook covers. Its preview runs no program, so any language will do. The hash changes if a file named "covered" is left out, or one named "ignored" is taken. All projects have the same state.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:fe3f3147508ed2e6e83b7891526b65edb1d2f12eae8be0a20c3c8c4e2b8b4dfa
scenario_digest: sha256:cbb46d15db809a5a99d3a7553314677d
steps:
- preview: preview
  files:
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/lab/dev.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::explicit", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"},
        {"urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp", "type": "shelf:index:Item", "custom": true, "id": "lamp-1", "resourceHooks": {"BeforeDelete": ["backup"]}}
      ]}}}
    dotnet/...ts: |-
      x
    dotnet/..ts: |-
      x
    dotnet/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    dotnet/Pulumi.yaml: |-
      {name: lab, runtime: dotnet, main: src/app}
    dotnet/app.config.covered-name.cs: |-
      "covered-by-no-tool-config.txt"
    dotnet/bin/ignored.cs: |-
      x
    dotnet/caches/.terraform: |-
      x
    dotnet/covered-after-gap.txt: |-
      x
    dotnet/covered-by-no-tool-config.txt: |-
      x
    dotnet/covered-long.txt: |-
      x
    dotnet/covered-word.txt: |-
      x
    dotnet/ignored-words.txt: |-
      x
    dotnet/ignored.cfg.bak: |-
      x
    dotnet/package.json.ignored: |-
      x
    dotnet/settings/covered: |-
      x
    dotnet/src/Pulumi.yaml: |-
      {name: other, runtime: dotnet}
    dotnet/src/app/Main.yaml: |-
      x
    dotnet/src/app/Program.cs: |
      var directories = ["../other-project/", "templates/", "./.", "./.."];
      var noExtension = ".cfg.bak";
      var chain = "covered-first.sh";
      var afterGap = "${root}/covered-after-gap.txt";
      var patterns = ["caches/*", "settings/*"];
      // The longest string that can be a path, the longest word, and a word that is too long.
      var longest = "././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././covered-long.txt";
      var command = "cat ././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././covered-word.txt ././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././ignored-words.txt";
    dotnet/src/app/covered-first.sh: |-
      sh "covered-second.sh"
    dotnet/src/app/covered-second.sh: |-
      sh "covered-third.sh"
    dotnet/src/app/covered-third.sh: |-
      x
    dotnet/src/covered.cs: |-
      x
    dotnet/templates/Pulumi.covered.yaml.j2: |-
      x
    ignored-in-parent.txt: |-
      x
    java/App.java: "\
      \"cd .. && cd ../\", \"../**\", \"ignored-in-parent.txt\", \"/nul\u0000\"\n"
    java/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    java/Pulumi.yaml: |
      name: lab
      runtime: java
      packages: {schema: ./covered-schema, plugin: ../plugin}
    java/build/ignored.java: |-
      x
    java/covered-schema: |-
      x
    java/ignored.py: |-
      x
    other-project/Pulumi.yaml: |-
      {name: other, runtime: dotnet}
    other-project/covered.txt: |-
      x
    plugin/covered.py: |-
      x
    sluiceway.yaml: |
      stacks:
      - path: dotnet
        name: dev
        tool: pulumi
        destroy: true
      - path: java
        name: dev
        tool: pulumi
        destroy: true
      - path: yaml-with-functions
        name: dev
        tool: pulumi
        destroy: true
      - path: yaml-without-functions
        name: dev
        tool: pulumi
        destroy: true
    yaml-with-functions/Main.yaml: |
      variables:
        fixed: {fn::readFile: covered-fixed}
        computed: {fn::readFile: '${name}'}
        name: covered-word
        noNumber: 1st
        aliases:
          - &a [x, x, x, x, x, x, x, x, x, x]
          - &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a]
          - &c [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b]
          - &d [*c, *c, *c, *c, *c, *c, *c, *c, *c, *c]
          - &e [*d, *d, *d, *d, *d, *d, *d, *d, *d, *d]
          - &f [*e, *e, *e, *e, *e, *e, *e, *e, *e, *e]
          - &g [*f, *f, *f, *f, *f, *f, *f, *f, *f, *f]
          - &h [*g, *g, *g, *g, *g, *g, *g, *g, *g, *g]
          - &i [*h, *h, *h, *h, *h, *h, *h, *h, *h, *h]
      resources:
        login:
          type: pulumi:providers:shelf
          properties: {credentials: {fn::invoke: {function: shelf:getOwner}}}
    yaml-with-functions/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    yaml-with-functions/Pulumi.yaml: |-
      {name: lab, runtime: yaml, packages: {absent: ./absent}}
    yaml-with-functions/covered-fixed: |-
      x
    yaml-with-functions/covered-word: |-
      x
    yaml-without-functions/Main.yaml: |
      variables:
        call: {fn::invoke-like: x}
        files: [{fn::readFile-like: '${name}'}, {fn::readFile-like: ignored-word}]
    yaml-without-functions/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    yaml-without-functions/Pulumi.yaml: |-
      {name: lab, runtime: yaml}
    yaml-without-functions/ignored-word: |-
      x
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.229.0
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/dotnet
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::explicit",
                      "custom": true,
                      "id": "the-key-of-the-seal",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp",
                      "custom": true,
                      "id": "lamp-1",
                      "type": "shelf:index:Item",
                      "resourceHooks": {
                          "BeforeDelete": [
                              "backup"
                          ]
                      }
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/dotnet
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/java
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/java
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/yaml-with-functions
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/yaml-with-functions
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/yaml-without-functions
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/yaml-without-functions
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config

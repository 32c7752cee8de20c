description: >-
  The files that the approval of a destroy with a hook covers. Its preview runs no program, so any language will do. The
  hash changes if a file named "covered" is left out, or one named "ignored" is taken. All projects have the same state.
example: pulumi-cases
repository: octo-org/shop
stacks:
  - {path: dotnet, name: dev, tool: pulumi, destroy: true}
  - {path: java, name: dev, tool: pulumi, destroy: true}
  - {path: yaml-with-functions, name: dev, tool: pulumi, destroy: true}
  - {path: yaml-without-functions, name: dev, tool: pulumi, destroy: true}
steps:
  - remove: lab
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  # There is no default provider, so this one gives the key of the seal.
  - write: backend/.pulumi/stacks/lab/dev.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::explicit", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"},
        {"urn": "urn:pulumi:dev::lab::shelf:index:Item::lamp", "type": "shelf:index:Item", "custom": true, "id": "lamp-1", "resourceHooks": {"BeforeDelete": ["backup"]}}
      ]}}}
  - {write: dotnet/Pulumi.yaml, text: '{name: lab, runtime: dotnet, main: src/app}'}
  - write: dotnet/Pulumi.dev.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - write: dotnet/src/app/Program.cs
    text: |
      var directories = ["../other-project/", "templates/", "./.", "./.."];
      var noExtension = ".cfg.bak";
      var chain = "covered-first.sh";
      var afterGap = "${root}/covered-after-gap.txt";
      var patterns = ["caches/*", "settings/*"];
      // The longest string that can be a path, the longest word, and a word that is too long.
      var longest = "././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././covered-long.txt";
      var command = "cat ././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././covered-word.txt ././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././././ignored-words.txt";
  - {write: dotnet/src/app/covered-first.sh, text: 'sh "covered-second.sh"'}
  - {write: dotnet/src/app/covered-second.sh, text: 'sh "covered-third.sh"'}
  - {write: dotnet/src/app/covered-third.sh, text: x}
  - {write: dotnet/app.config.covered-name.cs, text: '"covered-by-no-tool-config.txt"'}
  # Another project counts if the code names it, or if the program lies inside of it.
  - {write: other-project/Pulumi.yaml, text: &other '{name: other, runtime: dotnet}'}
  - {write: dotnet/src/Pulumi.yaml, text: *other}
  - {write: other-project/covered.txt, text: x}
  - {write: dotnet/src/covered.cs, text: x}
  - {write: dotnet/covered-by-no-tool-config.txt, text: x}
  - {write: dotnet/covered-after-gap.txt, text: x}
  - {write: dotnet/covered-long.txt, text: x}
  - {write: dotnet/covered-word.txt, text: x}
  - {write: dotnet/settings/covered, text: x}
  - {write: dotnet/templates/Pulumi.covered.yaml.j2, text: x}
  - {write: dotnet/ignored-words.txt, text: x}
  - {write: dotnet/ignored.cfg.bak, text: x}
  - {write: dotnet/bin/ignored.cs, text: x}
  - {write: dotnet/package.json.ignored, text: x}
  - {write: dotnet/caches/.terraform, text: x}
  # These are ignored too: only a program in YAML has a Main.yaml, and "." and ".." are no modules.
  - {write: dotnet/src/app/Main.yaml, text: x}
  - {write: dotnet/..ts, text: x}
  - {write: dotnet/...ts, text: x}

  # Nothing here leads to the parent directory.
  - write: java/Pulumi.yaml
    text: |
      name: lab
      runtime: java
      packages: {schema: ./covered-schema, plugin: ../plugin}
  - {write: java/Pulumi.dev.yaml, text: *salt}
  - {write: java/App.java, text: "\"cd .. && cd ../\", \"../**\", \"ignored-in-parent.txt\", \"/nul\0\"\n"}
  - {write: java/covered-schema, text: x}
  - {write: plugin/covered.py, text: x}
  - {write: java/build/ignored.java, text: x}
  - {write: java/ignored.py, text: x}
  - {write: ignored-in-parent.txt, text: x}

  # Its note names function calls. The aliases stand for a billion strings.
  - {write: yaml-with-functions/Pulumi.yaml, text: '{name: lab, runtime: yaml, packages: {absent: ./absent}}'}
  - {write: yaml-with-functions/Pulumi.dev.yaml, text: *salt}
  - write: yaml-with-functions/Main.yaml
    text: |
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
  - {write: yaml-with-functions/covered-fixed, text: x}
  - {write: yaml-with-functions/covered-word, text: x}

  # These keys only start like functions, so it has no note.
  - {write: yaml-without-functions/Pulumi.yaml, text: '{name: lab, runtime: yaml}'}
  - {write: yaml-without-functions/Pulumi.dev.yaml, text: *salt}
  - write: yaml-without-functions/Main.yaml
    text: |
      variables:
        call: {fn::invoke-like: x}
        files: [{fn::readFile-like: '${name}'}, {fn::readFile-like: ignored-word}]
  - {write: yaml-without-functions/ignored-word, text: x}
  - {preview: recorded, environment: {PULUMI_BACKEND_URL: 'file://../backend'}}

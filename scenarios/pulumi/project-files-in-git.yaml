description: >-
  The files that an approval covers in a git checkout, when the deploy is not held to a plan. Git ignores all that is
  called "untracked". The hash changes if a file that says "counts" is left out, or one that says "left out" is taken.
example: pulumi-cases
repository: octo-org/shop
git: true
stacks:
  - {path: lab, name: dev, tool: pulumi, inputs: ['inputs/*.txt', 'inputs/?/deep/*.txt'], options: {exactPlan: false}}
  - {path: lab/neighbour, tool: kubectl}
  - {path: lab/program, tool: kubectl}
  - {path: projects/compiled, name: dev, tool: pulumi, options: {exactPlan: false}}
steps:
  - {write: .gitignore, text: "*untracked*\ndev.cfg\nword.*\nz\n"}
  - remove: lab/__main__.py
  - remove: lab/shelf.py
  - write: lab/Pulumi.yaml
    text: |
      name: lab
      runtime: python
      main: program/untracked-entry
      plugins:
        providers: [{name: unused, path: ../plugin}]
  - edit: lab/Pulumi.dev.yaml
    old: "==\n"
    new: |
      ==
      config:
        lab:password:
          secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
        lab:nested: {list: [untracked-by-nested-config]}
  - {write: lab/program/__main__.py, text: '"""No resources."""'}
  - write: lab/program/mentions.py
    text: |
      import os; import untracked_after_semicolon.inner, \
          os
      if os: from untracked_after_colon import name

      label = "word"
      shortest = open("z")  # /untracked-rooted
      after_gap = f"{base}/untracked-after-gap.txt"
      patterns = f"{stack}.cfg", "*.ini", "%s.toml", "${name}.properties", "untracked-fixed-*.csv", "templates/*"
      directories = "../../data/", "../../installed/", "../../installed/site-packages/"
      joined = "untracked-joined.txt", "untracked-not-in-package.txt"
      scripts = "./untracked-a.mjs", "./untracked-b", "../untracked-c", "./untracked-d/", "./untracked-e/.."
      log = open("untracked-appended.log", mode="ab"), open("untracked-read.log", "rb")
      last = "untracked-first.txt" + "unclosed untracked-after-last-quote.txt
  - {write: lab/program/one_step.py, text: 'os.path.dirname(here), "untracked-above.txt"'}
  - {write: lab/program/requirements.txt, text: "-e ../../package\n..\\..\\dotnet\\Library.csproj\n"}
  - {write: lab/program/tool.config.py, text: '"untracked-by-tool-config.txt"'}
  - {write: lab/program/notes.sh, text: 'cat "untracked-by-unnamed-script.txt"'}
  - {write: lab/program/requirements.txt.in, text: -e ../../other-package}
  - {write: plugin/untracked.sh, text: 'cat "untracked-by-plugin.txt"'}
  - {write: lab/neighbour/app.yaml, text: &manifest '{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}'}
  - {write: lab/program/app.yaml, text: *manifest}
  - {write: lab/project/Pulumi.json, text: '{"name": "other", "runtime": "python"}'}
  # Tracked files count wherever they are, except in other stacks and backends.
  - {write: lab/notes.txt, text: counts}
  - {write: lab/dist/bundle.js, text: counts}
  - {write: lab/.hidden/notes.txt, text: counts}
  - {write: lab/vendor/library.txt, text: counts}
  - {write: inputs/a.txt, text: counts}
  - {write: inputs/a/deep/a.txt, text: counts}
  - {write: package/notes.txt, text: counts}
  - {write: dotnet/notes.txt, text: counts}
  - {write: plugin/schema.txt, text: counts}
  - {write: lab/neighbour/deep/notes.txt, text: left out}
  - {write: lab/project/deep/notes.txt, text: left out}
  - {write: lab/.pulumi/stacks/dev.txt, text: left out}
  - {write: lab/old.tfstate, text: left out}
  - {write: lab/Pulumi.other.json.tfstate, text: left out}
  - {write: inputs/a.md, text: left out}
  - {write: inputs/untracked.txt, text: left out}
  - {write: inputs/ab/deep/a.txt, text: left out}
  - {write: other-package/notes.txt, text: left out}
  - {write: elsewhere.txt, text: left out}
  # Untracked sources count, except in what a build makes. JavaScript has to be imported.
  - {write: lab/untracked.py, text: counts}
  - {write: lab/program/deep/untracked.py, text: counts}
  - {write: package/untracked.py, text: counts}
  - {write: plugin/untracked.go, text: counts}
  - {write: plugin/untracked.cs, text: counts}
  - {write: plugin/untracked.fs, text: counts}
  - {write: plugin/untracked.vb, text: counts}
  - {write: plugin/untracked.java, text: counts}
  - {write: plugin/untracked.kt, text: counts}
  - {write: plugin/untracked.scala, text: counts}
  - {write: lab/untracked.txt, text: left out}
  - {write: lab/untracked.sh, text: left out}
  - {write: lab/bin/untracked.py, text: left out}
  - {write: lab/build/untracked.py, text: left out}
  - {write: lab/vendor/untracked.py, text: left out}
  - {write: lab/obj/untracked.py, text: left out}
  - {write: lab/site-packages/untracked.py, text: left out}
  - {write: package/untracked.txt, text: left out}
  - {write: plugin/untracked.ts, text: left out}
  # Named in the code or the config. A pattern without a fixed name takes only files that are named after a word.
  - {write: lab/program/dev.cfg, text: counts}
  - {write: lab/program/word.ini, text: counts}
  - {write: lab/program/word.toml, text: counts}
  - {write: lab/program/word.properties, text: counts}
  - {write: lab/program/untracked-fixed-1.csv, text: counts}
  - {write: lab/program/templates/untracked, text: counts}
  - {write: lab/program/untracked-a.mts, text: counts}
  - {write: lab/program/untracked-b.cjs, text: '"untracked-by-cjs.txt"'}
  - {write: lab/program/untracked-by-cjs.txt, text: counts}
  - {write: lab/untracked-c.ts, text: '"untracked-by-ts.txt"'}
  - {write: lab/untracked-by-ts.txt, text: counts}
  - {write: lab/untracked-after-gap.txt, text: counts}
  - {write: lab/program/z, text: counts}
  - {write: lab/program/untracked-entry, text: counts}
  - {write: lab/program/untracked-read.log, text: counts}
  - {write: lab/program/untracked-first.txt, text: counts}
  - {write: lab/program/untracked-by-nested-config, text: counts}
  - {write: lab/untracked-above.txt, text: counts}
  - {write: data/untracked.bin, text: counts}
  - {write: data/bin/untracked-joined.txt, text: counts}
  - {write: installed/untracked.txt, text: counts}
  - {write: plugin/untracked-by-plugin.txt, text: counts}
  - {write: lab/program/untracked_after_semicolon/notes.py, text: counts}
  - {write: lab/program/untracked_after_colon.py, text: counts}
  - {write: lab/program/untracked.cfg, text: left out}
  - {write: lab/program/untracked-rooted, text: left out}
  - {write: lab/program/untracked-e/...ts, text: left out}
  - {write: lab/program/untracked.ini, text: left out}
  - {write: lab/program/templates/node_modules/untracked, text: left out}
  - {write: lab/program/untracked-appended.log, text: left out}
  - {write: lab/program/untracked-after-last-quote.txt, text: left out}
  - {write: lab/program/untracked-by-tool-config.txt, text: left out}
  - {write: lab/program/untracked-by-unnamed-script.txt, text: left out}
  - {write: installed/site-packages/untracked.txt, text: left out}
  - {write: package/untracked-not-in-package.txt, text: left out}
  # It counts, but the note does not name it, because its name holds the secret.
  - {write: data/0-untracked-CANARY-credentials-password, text: counts}

  # With a compiler Pulumi reads none of the usual files of a YAML program. They count all the same: byte by byte if
  # they are nested too deep, are no YAML or have an alias of a node that is not finished.
  - write: projects/compiled/Pulumi.yaml
    text: |
      name: compiled
      runtime: {name: yaml, options: {compiler: cat source.txt}}
      main: ../../programs/compiled
      x-anchors: [&scalar a, *scalar, &list [1], *list, !!set {a}, !!seq [], {description: kept}]
      x-deepest: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
  - write: projects/compiled/Pulumi.dev.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: programs/compiled/source.txt, text: '{name: compiled, runtime: yaml, outputs: {region: north}}'}
  - write: programs/compiled/Main.json
    text: '[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]'
  - {write: programs/compiled/Pulumi.yaml, text: '{name'}
  - write: programs/compiled/Main.yaml
    text: |
      Variables:
        shared: &shared [untracked-word]
        again: *shared
        read: {fn::readFile: {fn::select: [0, *shared]}}
      Components: {type: [no provider], file: untracked-in-component}
      config: {above: .., file: untracked-in-config}
      resources: {lamp: {type: 'shelf:Item', properties: {text: untracked-in-resource}}}
      other: untracked-outside-the-program
      ---
      [&loop a, &loop [*loop]]
  - {write: programs/compiled/package.json, text: ../../other-package}
  - {write: programs/compiled/untracked-word, text: counts}
  - {write: programs/compiled/untracked-in-config, text: counts}
  - {write: programs/compiled/untracked-in-resource, text: counts}
  - {write: programs/compiled/untracked-in-component, text: counts}
  - {write: programs/compiled/untracked-outside-the-program, text: left out}
  - {write: programs/untracked.txt, text: left out}
  - {write: projects/untracked.txt, text: left out}

  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - preview: recorded
    stack: lab:dev
    environment: &key {SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586}

  - outside: [pulumi, stack, init, dev, --cwd=projects/compiled]
  - {preview: recorded, name: compiled, stack: 'projects/compiled:dev', environment: *key}

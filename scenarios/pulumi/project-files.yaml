description: >-
  The files that an approval covers when a value is not known yet, in a directory that is no git checkout. The hash
  changes if a file named "covered" is left out, or one named "ignored" is taken.
example: pulumi-cases
repository: octo-org/shop
stacks:
  - {path: lab, name: dev, tool: pulumi, inputs: ['inputs/*/*.rego', inputs/covered.txt, 'inputs/deep/**']}
  - {path: lab/neighbour, tool: kubectl}
steps:
  - write: lab/__main__.py
    text: |
      from shelf import item

      item("follower", text=item("source").revision.apply(str))
  - write: lab/mentions.py
    text: |
      import covered_first, covered_second as second, ignored_program
      from covered_library import names

      quotes = "covered-double.txt", 'covered-single.txt'  # and `covered-backticks.txt`
      open("covered-word")
      label = "ignored-word"
      open("ignored-report.txt", "w")
      command = "sh covered-script.sh --fast ignored-argument"
      block = """
          cat data/covered-in-block.txt ignored-in-block.txt /
      """
      whole = "templates/", "node_modules/", "dist/covered-joined.txt"
      computed = f"settings/{name}.cfg", f"{base}/covered-after-gap.txt", name + ".sql"
      patterns = "manuals/**/*.md", "**/*.log", "*.d/.", glob("*")
      scripts = "./covered-import.js", "ignored-import.js", "../shared/covered-import"
      others = "/covered-rooted.txt", "covered-double.txt/../ignored-behind-a-file.txt"
      elsewhere = "../one/step/covered.py", "../two/steps/covered.py", "../any/steps/covered.py"
      modules = "../typed/covered", "../compiled/covered.js", "../styles/covered.css", "../lab/mentions.py"
      top = "../"
  - {write: lab/covered-script.sh, text: 'cat "covered-by-script.txt"'}
  - {write: lab/test_covered.py, text: 'open("ignored-by-test.txt")'}
  - {write: lab/requirements.txt, text: "-e ../package\n# \"ignored-by-manifest.txt\"\n"}
  - {write: one/step/covered.py, text: 'here.parent / "covered-beside.txt"'}
  - {write: two/steps/covered.py, text: here.parent.parent}
  - {write: any/steps/covered.py, text: 'here.parents[1]'}
  - {write: lab/data/covered-in-block.txt, text: '"ignored-by-data.txt"'}
  - {write: lab/templates/covered-tool.js, text: '"ignored-by-other-language.txt"'}
  - {write: package/package.json, text: '{"dependencies": {"a": "file:../nested"}}'}
  # What these name is not among the stack's `reads`.
  - {write: lab/package-lock.json, text: ../ignored-by-lock-file}
  - {write: lab/templates/env/ignored.py, text: ../ignored-by-installed-package}
  - {write: styles/covered.css, text: ../ignored-by-style-sheet}
  # Named in the code.
  - {write: typed/covered.ts, text: x}
  - {write: compiled/covered.js, text: x}
  - {write: styles/ignored.js, text: x}
  - {write: 'lab/covered-double.txt', text: x}
  - {write: 'lab/covered-single.txt', text: x}
  - {write: 'lab/covered-backticks.txt', text: x}
  - {write: 'lab/covered-word', text: x}
  - {write: 'lab/covered-after-gap.txt', text: x}
  - {write: 'lab/covered-import.ts', text: x}
  - {write: 'lab/covered-rooted.txt', text: x}
  - {write: 'lab/covered-by-script.txt', text: x}
  - {write: 'lab/covered.sql', text: x}
  - {write: 'lab/ignored-word', text: x}
  - {write: 'lab/ignored-report.txt', text: x}
  - {write: 'lab/ignored-argument', text: x}
  - {write: 'lab/ignored-in-block.txt', text: x}
  - {write: 'lab/ignored-import.ts', text: x}
  - {write: 'lab/ignored-behind-a-file.txt', text: x}
  - {write: 'lab/ignored-by-test.txt', text: x}
  - {write: 'lab/ignored-by-manifest.txt', text: x}
  - {write: 'lab/ignored-by-data.txt', text: x}
  - {write: 'lab/ignored-by-other-language.txt', text: x}
  - {write: 'lab/ignored.log', text: x}
  - {write: 'lab/settings/covered.cfg', text: x}
  - {write: 'lab/settings/ignored.txt', text: x}
  - {write: 'lab/manuals/deep/covered.txt', text: x}
  - {write: 'lab/dev.d/covered', text: x}
  - {write: 'lab/other.d/ignored', text: x}
  - {write: 'shared/covered-import.json', text: x}
  - {write: 'one/step/covered-beside.txt', text: x}
  - {write: 'one/ignored.txt', text: x}
  - {write: 'two/covered.txt', text: x}
  - {write: 'any/covered.txt', text: x}
  # Modules and packages: only their sources count.
  - {write: 'covered_first.py', text: x}
  - {write: 'covered_second.py', text: x}
  - {write: 'ignored_program', text: x}
  - {write: 'covered_library/covered.py', text: x}
  - {write: 'covered_library/ignored.txt', text: x}
  - {write: 'package/covered.py', text: x}
  - {write: 'package/ignored.txt', text: x}
  - {write: 'nested/covered.py', text: x}
  # A directory that is named counts whole, except for what tools put there.
  - {write: 'lab/templates/covered.txt', text: x}
  - {write: 'lab/templates/.hidden/covered.txt', text: x}
  - {write: 'lab/templates/dist/covered-joined.txt', text: x}
  - {write: 'lab/templates/dist/ignored.txt', text: x}
  - {write: 'lab/templates/.mypy_cache/ignored.txt', text: x}
  - {write: 'lab/templates/a.egg-info/ignored.txt', text: x}
  - {write: 'lab/templates/env/pyvenv.cfg', text: x}
  - {write: 'lab/templates/Pulumi.ignored.yaml', text: x}
  - {write: 'lab/templates/ignored.tfstate.backup', text: x}
  - {write: 'lab/node_modules/ignored.py', text: x}
  # Sources count without being named, except in hidden and generated directories and in other stacks.
  - {write: 'lab/build/covered.py', text: x}
  - {write: 'lab/.hidden/ignored.py', text: x}
  - {write: 'lab/coverage/ignored.py', text: x}
  - {write: 'lab/project/ignored.py', text: x}
  - {write: 'lab/neighbour/ignored.py', text: x}
  - {write: lab/project/Pulumi.yaml, text: '{name: other, runtime: python}'}
  - {write: lab/neighbour/app.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}'}
  # Named in the stack's inputs.
  - {write: 'inputs/a/covered.rego', text: x}
  - {write: 'inputs/a/ignored.txt', text: x}
  - {write: 'inputs/covered.txt', text: x}
  - {write: 'inputs/deep/a/covered.txt', text: x}
  - {write: 'inputs/deep/Pulumi.ignored.yaml', text: x}
  - {write: 'inputs/deep/node_modules/ignored.txt', text: x}
  # Named in the config.
  - edit: lab/Pulumi.dev.yaml
    old: "==\n"
    new: |
      ==
      config:
        lab:file: covered-by-config
        lab:directory: extras
        lab:command: cat covered-by-command.txt
        lab:list: [covered-by-list]
        lab:map: {key: covered-by-map}
        lab:noJson: '[covered'
        other:file: ignored-by-config.txt
  - {write: 'lab/covered-by-config', text: x}
  - {write: 'lab/extras/ignored.txt', text: x}
  - {write: 'lab/covered-by-command.txt', text: x}
  - {write: 'lab/covered-by-list', text: x}
  - {write: 'lab/covered-by-map', text: x}
  - {write: 'lab/[covered', text: x}
  - {write: 'lab/ignored-by-config.txt', text: x}
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - preview: recorded
    stack: lab:dev
    environment: {SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586}

description: >-
  The files outside its directory whose change makes the dashboard preview a stack. They are told from the project
  alone, so every stack file is encrypted with SOPS, which is refused before Pulumi runs.
example: pulumi-cases
repository: octo-org/shop
git: true
steps:
  - remove: lab
  # Plugins and packages in every spelling. Only relative paths count. The escaped slashes keep the search for
  # paths in sources from finding them too.
  - write: apps/packages/Pulumi.yaml
    text: |
      name: packages
      runtime: nodejs
      main: ~
      plugins:
        providers: [{path: "..\/..\/plugins/provider"}, {path: /absolute}, {path: [no-string]}, no-mapping, {path: ''}, {path: "nul\0"}]
        languages: no-list
        analyzers: [{path: inside}, {path: "..\/..\/..\/outside-the-checkout"}]
      packages:
        short: "..\/..\/packages/short"
        long: {source: "..\/..\/packages/long@1.0.0"}
        scoped: "..\/..\/packages/first@second@1.0.0"
        remote: example.test/acme/remote
        listed: ["..\/..\/packages/no-string"]
  - write: apps/packages/Pulumi.dev.yaml
    text: &encrypted |
      config:
        shop:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
  # These only look like stack files.
  - {write: apps/packages/Pulumi.directory.yaml/notes.txt, text: x}
  - {write: apps/packages/Pulumi.dev.yaml.bak, text: x}

  # The older key for the stack files, with a slash that Pulumi ignores. The program is the whole repo.
  - write: apps/whole/Pulumi.yaml
    text: |
      name: whole
      runtime: go
      main: ../..
      config: /../../stacks/whole
      plugins: no-mapping
      packages: no-mapping
  - {write: stacks/whole/Pulumi.dev.yaml, text: *encrypted}

  # Only the first document counts, of merged keys the first, and this is the deepest nesting that is read.
  - write: apps/merged/Pulumi.yaml
    text: |
      x-first: &first {stackConfigDir: ../../stacks/merged, runtime: yaml}
      x-second: &second {stackConfigDir: elsewhere, main: 'null'}
      x-deep: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
      <<: [*first, no-mapping, *second]
      name: merged
      ---
      [no: yaml
  - {write: stacks/merged/Pulumi.dev.yaml, text: *encrypted}
  - {write: apps/single/Pulumi.yaml, text: '{<<: {name: single, main: "..\/..\/programs/single/index.ts"}, runtime: nodejs}'}
  - {write: apps/single/Pulumi.dev.yaml, text: *encrypted}
  - {write: programs/single/index.ts, text: 'import "../library/index"; readFileSync("../from-the-project.txt")'}

  # What the sources name, and what those files name in turn. A module stands for its directory.
  - {write: apps/imports/Pulumi.json, text: '{"name": "imports", "runtime": "nodejs", "main": 1, "stackConfigDir": "../../stacks/imports"}'}
  - write: stacks/imports/Pulumi.dev.json
    text: '{"config": {}, "sops": {"mac": "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]", "version": "3.9.0"}}'
  - write: apps/imports/index.ts
    text: |
      import "../../modules/ts/index"; import "../../modules/js/index"; import "../../modules/tsx/index"
      import "../../modules/mts/index"; import "../../modules/cjs/index.cjs"; import "../../modules/mjs/index.mjs"
      import "../../modules/typed/index.ts"; import "../../modules/compiled/index.js"; import "../../modules/absent/index"
      const data = ["../../modules/data/index.json", "../../modules/directory.js", "../../chain/first.py"]
      const ignored = ["../imports/own.txt", "../../apps", "../../../outside-the-checkout.txt", "../../../../../../../../../../../.."]
  - {write: apps/imports/deep/more.mjs, text: '"../../../from-both.txt"'}
  - {write: apps/imports/index.ts.orig, text: ../../ignored-by-suffix}
  - {write: apps/imports/pnpm-lock.yaml, text: ../../ignored-by-lock-file}
  - {write: chain/first.py, text: '"../chain/second.py"'}
  - {write: chain/second.py, text: '"../chain/first.py", "../chain/third.py.orig"'}
  - {write: chain/third.py.orig, text: ../ignored-by-suffix}
  - {write: modules/ts/index.ts, text: x}
  - {write: modules/js/index.js, text: x}
  - {write: modules/tsx/index.tsx, text: x}
  - {write: modules/mts/index.mts, text: x}
  - {write: modules/cjs/index.cjs, text: x}
  - {write: modules/cjs/index.ts, text: x}
  - {write: modules/mjs/index.mjs, text: x}
  - {write: modules/mjs/index.mts, text: x}
  - {write: modules/typed/index.ts, text: x}
  - {write: modules/compiled/index.js, text: x}
  - {write: modules/data/index.json, text: x}
  - {write: modules/data/index.ts, text: x}
  - {write: modules/directory.js/a.txt, text: x}
  - {write: programs/library/index.ts, text: x}

  # A project at the top has all of the repo as its own.
  - {write: Pulumi.yaml, text: '{name: top, runtime: yaml, plugins: {providers: [{path: plugins/provider}, {path: ../above}]}}'}
  - {write: Pulumi.dev.yaml, text: *encrypted}
  - preview: recorded

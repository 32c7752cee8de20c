format: 2
scenario: reads-elsewhere
description: The files outside its directory whose change makes the dashboard preview a stack. They are told from the project alone, so every stack file is encrypted with SOPS, which is refused before Pulumi runs.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:a3b6e93b56471d248a94d8934556b3e3b3c3dcab230a9f9d3e5ed93df0e4d0ee
scenario_digest: sha256:b5b5d2fc8f2e4fff4e2df97af3a49d38
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    Pulumi.dev.yaml: |
      config:
        shop:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
    Pulumi.yaml: |-
      {name: top, runtime: yaml, plugins: {providers: [{path: plugins/provider}, {path: ../above}]}}
    apps/imports/Pulumi.json: |-
      {"name": "imports", "runtime": "nodejs", "main": 1, "stackConfigDir": "../../stacks/imports"}
    apps/imports/deep/more.mjs: |-
      "../../../from-both.txt"
    apps/imports/index.ts: |
      import "../../modules/ts/index"; import "../../modules/js/index"; import "../../modules/tsx/index"
      import "../../modules/mts/index"; import "../../modules/cjs/index.cjs"; import "../../modules/mjs/index.mjs"
      import "../../modules/typed/index.ts"; import "../../modules/compiled/index.js"; import "../../modules/absent/index"
      const data = ["../../modules/data/index.json", "../../modules/directory.js", "../../chain/first.py"]
      const ignored = ["../imports/own.txt", "../../apps", "../../../outside-the-checkout.txt", "../../../../../../../../../../../.."]
    apps/imports/index.ts.orig: |-
      ../../ignored-by-suffix
    apps/imports/pnpm-lock.yaml: |-
      ../../ignored-by-lock-file
    apps/merged/Pulumi.yaml: |
      x-first: &first {stackConfigDir: ../../stacks/merged, runtime: yaml}
      x-second: &second {stackConfigDir: elsewhere, main: 'null'}
      x-deep: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
      <<: [*first, no-mapping, *second]
      name: merged
      ---
      [no: yaml
    apps/packages/Pulumi.dev.yaml: |
      config:
        shop:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
    apps/packages/Pulumi.dev.yaml.bak: |-
      x
    apps/packages/Pulumi.directory.yaml/notes.txt: |-
      x
    apps/packages/Pulumi.yaml: |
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
    apps/single/Pulumi.dev.yaml: |
      config:
        shop:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
    apps/single/Pulumi.yaml: |-
      {<<: {name: single, main: "..\/..\/programs/single/index.ts"}, runtime: nodejs}
    apps/whole/Pulumi.yaml: |
      name: whole
      runtime: go
      main: ../..
      config: /../../stacks/whole
      plugins: no-mapping
      packages: no-mapping
    chain/first.py: |-
      "../chain/second.py"
    chain/second.py: |-
      "../chain/first.py", "../chain/third.py.orig"
    chain/third.py.orig: |-
      ../ignored-by-suffix
    modules/cjs/index.cjs: |-
      x
    modules/cjs/index.ts: |-
      x
    modules/compiled/index.js: |-
      x
    modules/data/index.json: |-
      x
    modules/data/index.ts: |-
      x
    modules/directory.js/a.txt: |-
      x
    modules/js/index.js: |-
      x
    modules/mjs/index.mjs: |-
      x
    modules/mjs/index.mts: |-
      x
    modules/mts/index.mts: |-
      x
    modules/ts/index.ts: |-
      x
    modules/tsx/index.tsx: |-
      x
    modules/typed/index.ts: |-
      x
    programs/library/index.ts: |-
      x
    programs/single/index.ts: |-
      import "../library/index"; readFileSync("../from-the-project.txt")
    stacks/imports/Pulumi.dev.json: |-
      {"config": {}, "sops": {"mac": "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]", "version": "3.9.0"}}
    stacks/merged/Pulumi.dev.yaml: |
      config:
        shop:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
    stacks/whole/Pulumi.dev.yaml: |
      config:
        shop:password: ENC[AES256_GCM,data:c2VjcmV0,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
  commands: []

format: 2
scenario: reads-elsewhere
description: The files outside its directory whose change makes the dashboard preview a stack. They are told from the project alone, so every stack file is encrypted with SOPS, which is refused before Pulumi runs.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:6570e9bfb7024788f4a55add4873e3ab14d6169ae32b19c6739b9202916b73e6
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
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 a36d1e2f8bfd496c71863f30fc410147a5d2a3b9 0\tPulumi.dev.yaml\u0000H 100644 4f025882fa6160bd5e8098571a4bacc5306d8b0f 0\tPulumi.yaml\u0000H 100644 d4eecd212e8e30504fbef1ee83e5d36a2d888753 0\tapps/imports/Pulumi.json\u0000H 100644 7975e2c66690275d87e7dfd0a1ae83dbc8750daa 0\tapps/imports/deep/more.mjs\u0000H 100644 6b9cb4a2251555f6b2983573dac088d78a848566 0\tapps/imports/index.ts\u0000H 100644 b17cc102a6d0b24708653e94efe3c7a2aea3acc6 0\tapps/imports/index.ts.orig\u0000H 100644 1be161564d57349be902d673147ba15f603174d4 0\tapps/imports/pnpm-lock.yaml\u0000H 100644 92582d78863fe7262d63c68345881e26142bcfb8 0\tapps/merged/Pulumi.yaml\u0000H 100644 a36d1e2f8bfd496c71863f30fc410147a5d2a3b9 0\tapps/packages/Pulumi.dev.yaml\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tapps/packages/Pulumi.dev.yaml.bak\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tapps/packages/Pulumi.directory.yaml/notes.txt\u0000H 100644 81fd9a257e2a88b4fab78439273030af9a90377b 0\tapps/packages/Pulumi.yaml\u0000H 100644 a36d1e2f8bfd496c71863f30fc410147a5d2a3b9 0\tapps/single/Pulumi.dev.yaml\u0000H 100644 a7372fc29389a25fc1fe48f651c62bba415ba715 0\tapps/single/Pulumi.yaml\u0000H 100644 30d7bf66dcdc98fc44e33639a6ab21f61e2c531a 0\tapps/whole/Pulumi.yaml\u0000H 100644 cccaf4e2e13515e87079d41365547cfd06b326a8 0\tchain/first.py\u0000H 100644 4d7e5d3a828b9d0b23838cd0d6d7d55e2c165d56 0\tchain/second.py\u0000H 100644 67aa36b7d26fa3750146f7158e6a6d2133d9e013 0\tchain/third.py.orig\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/cjs/index.cjs\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/cjs/index.ts\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/compiled/index.js\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/data/index.json\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/data/index.ts\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/directory.js/a.txt\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/js/index.js\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/mjs/index.mjs\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/mjs/index.mts\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/mts/index.mts\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/ts/index.ts\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/tsx/index.tsx\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tmodules/typed/index.ts\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tprograms/library/index.ts\u0000H 100644 12762f8752c3fa54fde1ae08d7a02027acf1b6a1 0\tprograms/single/index.ts\u0000H 100644 2da781a93f9f240f9cc9b8882ac1d742ed102b6d 0\tstacks/imports/Pulumi.dev.json\u0000H 100644 a36d1e2f8bfd496c71863f30fc410147a5d2a3b9 0\tstacks/merged/Pulumi.dev.yaml\u0000H 100644 a36d1e2f8bfd496c71863f30fc410147a5d2a3b9 0\tstacks/whole/Pulumi.dev.yaml\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked

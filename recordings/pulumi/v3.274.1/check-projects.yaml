format: 2
scenario: check-projects
description: What `sluiceway check` says about projects, stack files, the keys of `set`, and stacks that share a state. Each directory and each entry is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:680a47efe4ff42fba43e95614394ffd7407a41130e2bdbbcc39c87ddeab618f6
scenario_digest: sha256:7e5c137b1d4c885f78e1a46535622abc
steps:
- check: errors
  files:
    eight-stacks/Pulumi.yaml: |-
      {name: eight, runtime: yaml, stackConfigDir: ../nine-stacks/eight}
    keys/Pulumi.dev.yaml: ''
    keys/Pulumi.yaml: |-
      {name: keys, runtime: yaml}
    nameless/Pulumi.yaml: |-
      runtime: yaml
    nine-stacks/Pulumi.a.yaml: ''
    nine-stacks/Pulumi.b.yaml: ''
    nine-stacks/Pulumi.c.yaml: ''
    nine-stacks/Pulumi.d.yaml: ''
    nine-stacks/Pulumi.e.yaml: ''
    nine-stacks/Pulumi.f.yaml: ''
    nine-stacks/Pulumi.g.yaml: ''
    nine-stacks/Pulumi.h.yaml: ''
    nine-stacks/Pulumi.i.yaml: ''
    nine-stacks/Pulumi.yaml: |-
      {name: nine, runtime: yaml, stackConfigDir: "null"}
    nine-stacks/eight/Pulumi.a.yaml: ''
    nine-stacks/eight/Pulumi.b.yaml: ''
    nine-stacks/eight/Pulumi.c.yaml: ''
    nine-stacks/eight/Pulumi.d.yaml: ''
    nine-stacks/eight/Pulumi.e.yaml: ''
    nine-stacks/eight/Pulumi.f.yaml: ''
    nine-stacks/eight/Pulumi.g.yaml: ''
    nine-stacks/eight/Pulumi.h.yaml: ''
    no-project/notes.txt: |-
      x
    no-stack-file/Pulumi.yaml: |-
      {name: shop, runtime: yaml}
    no-yaml/Pulumi.yaml: |
      runtime: yaml
      name: [shop
    nul-in-name/Pulumi.yaml: |-
      name: "a\0b"
    null-name/Pulumi.yaml: |-
      name: ~
    odd-files/Pulumi.yaml: |-
      {name: odd, runtime: yaml, config: /stacks}
    odd-files/stacks/Pulumi.both-suffixes.yaml: ''
    odd-files/stacks/Pulumi.both-suffixes.yml: ''
    odd-files/stacks/Pulumi.directory.yaml/notes.txt: |-
      x
    odd-files/stacks/Pulumi.has-settings.yaml: |-
      settings: {}
    odd-files/stacks/Pulumi.other-suffix.json: |-
      {}
    odd-files/stacks/Pulumi.with+sign.yaml: ''
    sluiceway.yaml: |
      stacks:
        - {path: no-project, name: dev, tool: pulumi}
        - {path: no-yaml, name: dev, tool: pulumi}
        - {path: yaml-in-json, name: dev, tool: pulumi}
        - {path: nameless, name: dev, tool: pulumi}
        - {path: null-name, name: dev, tool: pulumi}
        - {path: nul-in-name, name: dev, tool: pulumi}
        - {path: too-deep, name: dev, tool: pulumi}
        - {path: no-stack-file, name: dev, tool: pulumi}
        - {path: eight-stacks, tool: pulumi}
        - {path: nine-stacks, name: absent, tool: pulumi}
        - {path: odd-files, name: absent, tool: pulumi}
        - path: keys
          name: dev
          tool: pulumi
          set:
            tag: first
            keys:tag: same-with-namespace
            keys:config:tag: same-in-the-older-spelling
            other:tag: valid
            a:b:c: too-many-parts
        - {path: no-project, name: with-set, tool: pulumi, set: {tag: v1}}
    stacks-outside/Pulumi.yaml: |-
      {name: shop, runtime: yaml, stackConfigDir: ../../stacks}
    too-deep/Pulumi.yaml: |-
      name: shop

      x: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    yaml-in-json/Pulumi.json: |2-

      {name: shop, runtime: yaml}
  commands: []
- check: valid
  files:
    backend.env: |
      PULUMI_BACKEND_URL=s3://states
    bucket-by-variable/Pulumi.dev.yaml: ''
    bucket-by-variable/Pulumi.yaml: |-
      {name: shop, runtime: yaml}
    bucket-with-query/Pulumi.dev.yaml: ''
    bucket-with-query/Pulumi.yaml: |-
      {name: shop, runtime: yaml, backend: {url: 's3://states?region=north'}}
    bucket/Pulumi.dev.yaml: ''
    bucket/Pulumi.yaml: |-
      {name: shop, runtime: yaml, backend: {url: 's3://states/'}}
    eight-stacks/Pulumi.yaml: null
    encrypted/Pulumi.dev.yaml: |
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
    encrypted/Pulumi.yaml: |-
      {name: encrypted, runtime: yaml}
    in-home-absolute/Pulumi.dev.yaml: ''
    in-home-absolute/Pulumi.yaml: |-
      {name: shop, runtime: yaml, backend: {url: 'file:///srv/ci/state'}}
    in-home-other/Pulumi.dev.yaml: ''
    in-home-other/Pulumi.yaml: |-
      {name: shop, runtime: yaml, backend: {url: 'file://~/other'}}
    in-home/Pulumi.dev.yaml: ''
    in-home/Pulumi.yaml: |-
      {name: shop, runtime: yaml, backend: {url: 'file://~/state'}}
    keys/Pulumi.dev.yaml: null
    keys/Pulumi.yaml: null
    nine-stacks/Pulumi.a.yaml: null
    nine-stacks/Pulumi.b.yaml: null
    nine-stacks/Pulumi.c.yaml: null
    nine-stacks/Pulumi.d.yaml: null
    nine-stacks/Pulumi.e.yaml: null
    nine-stacks/Pulumi.f.yaml: null
    nine-stacks/Pulumi.g.yaml: null
    nine-stacks/Pulumi.h.yaml: null
    nine-stacks/Pulumi.i.yaml: null
    nine-stacks/Pulumi.yaml: null
    nine-stacks/eight/Pulumi.a.yaml: null
    nine-stacks/eight/Pulumi.b.yaml: null
    nine-stacks/eight/Pulumi.c.yaml: null
    nine-stacks/eight/Pulumi.d.yaml: null
    nine-stacks/eight/Pulumi.e.yaml: null
    nine-stacks/eight/Pulumi.f.yaml: null
    nine-stacks/eight/Pulumi.g.yaml: null
    nine-stacks/eight/Pulumi.h.yaml: null
    odd-files/Pulumi.yaml: null
    odd-files/stacks/Pulumi.both-suffixes.yaml: null
    odd-files/stacks/Pulumi.both-suffixes.yml: null
    odd-files/stacks/Pulumi.directory.yaml/notes.txt: null
    odd-files/stacks/Pulumi.has-settings.yaml: null
    odd-files/stacks/Pulumi.other-suffix.json: null
    odd-files/stacks/Pulumi.with+sign.yaml: null
    sluiceway.yaml: |
      stacks:
        - {path: in-home, name: dev, tool: pulumi}
        - {path: in-home-absolute, name: dev, tool: pulumi}
        - {path: in-home-other, name: dev, tool: pulumi}
        - {path: bucket, name: dev, tool: pulumi}
        - {path: bucket-with-query, name: dev, tool: pulumi}
        - {path: bucket-by-variable, name: dev, tool: pulumi, envFile: backend.env}
        - {path: encrypted, name: dev, tool: pulumi}
    stacks-outside/Pulumi.yaml: null
  commands: []

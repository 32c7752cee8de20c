description: >-
  What `sluiceway check` says about projects, stack files, the keys of `set`, and stacks that share a state. Each
  directory and each entry is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
steps:
  - remove: lab
  - write: sluiceway.yaml
    text: |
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
  - {write: no-project/notes.txt, text: x}
  - {write: no-yaml/Pulumi.yaml, text: "runtime: yaml\nname: [shop\n"}
  - {write: yaml-in-json/Pulumi.json, text: "\n{name: shop, runtime: yaml}"}
  - {write: nameless/Pulumi.yaml, text: 'runtime: yaml'}
  - {write: null-name/Pulumi.yaml, text: 'name: ~'}
  - {write: nul-in-name/Pulumi.yaml, text: 'name: "a\0b"'}
  - {write: too-deep/Pulumi.yaml, text: "name: shop\n\nx: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]"}
  - {write: no-stack-file/Pulumi.yaml, text: &project '{name: shop, runtime: yaml}'}
  - {write: eight-stacks/Pulumi.yaml, text: '{name: eight, runtime: yaml, stackConfigDir: ../nine-stacks/eight}'}
  - {write: nine-stacks/Pulumi.yaml, text: '{name: nine, runtime: yaml, stackConfigDir: "null"}'}
  - {write: nine-stacks/eight/Pulumi.d.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.a.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.h.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.b.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.g.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.c.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.f.yaml, text: ''}
  - {write: nine-stacks/eight/Pulumi.e.yaml, text: ''}
  - {write: nine-stacks/Pulumi.d.yaml, text: ''}
  - {write: nine-stacks/Pulumi.a.yaml, text: ''}
  - {write: nine-stacks/Pulumi.h.yaml, text: ''}
  - {write: nine-stacks/Pulumi.b.yaml, text: ''}
  - {write: nine-stacks/Pulumi.i.yaml, text: ''}
  - {write: nine-stacks/Pulumi.g.yaml, text: ''}
  - {write: nine-stacks/Pulumi.c.yaml, text: ''}
  - {write: nine-stacks/Pulumi.f.yaml, text: ''}
  - {write: nine-stacks/Pulumi.e.yaml, text: ''}
  - {write: odd-files/Pulumi.yaml, text: '{name: odd, runtime: yaml, config: /stacks}'}
  - {write: odd-files/stacks/Pulumi.with+sign.yaml, text: ''}
  - {write: odd-files/stacks/Pulumi.has-settings.yaml, text: 'settings: {}'}
  - {write: odd-files/stacks/Pulumi.directory.yaml/notes.txt, text: x}
  - {write: odd-files/stacks/Pulumi.other-suffix.json, text: '{}'}
  - {write: odd-files/stacks/Pulumi.both-suffixes.yml, text: ''}
  - {write: odd-files/stacks/Pulumi.both-suffixes.yaml, text: ''}
  - {write: keys/Pulumi.yaml, text: '{name: keys, runtime: yaml}'}
  - {write: keys/Pulumi.dev.yaml, text: ''}
  - {write: stacks-outside/Pulumi.yaml, text: '{name: shop, runtime: yaml, stackConfigDir: ../../stacks}'}
  - {check: recorded, name: errors}

  - remove: stacks-outside
  - remove: odd-files
  - remove: keys
  - remove: eight-stacks
  - remove: nine-stacks
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: in-home, name: dev, tool: pulumi}
        - {path: in-home-absolute, name: dev, tool: pulumi}
        - {path: in-home-other, name: dev, tool: pulumi}
        - {path: bucket, name: dev, tool: pulumi}
        - {path: bucket-with-query, name: dev, tool: pulumi}
        - {path: bucket-by-variable, name: dev, tool: pulumi, envFile: backend.env}
        - {path: encrypted, name: dev, tool: pulumi}
  - {write: backend.env, text: "PULUMI_BACKEND_URL=s3://states\n"}
  - {write: in-home/Pulumi.yaml, text: "{name: shop, runtime: yaml, backend: {url: 'file://~/state'}}"}
  - {write: in-home-absolute/Pulumi.yaml, text: "{name: shop, runtime: yaml, backend: {url: 'file:///srv/ci/state'}}"}
  - {write: in-home-other/Pulumi.yaml, text: "{name: shop, runtime: yaml, backend: {url: 'file://~/other'}}"}
  - {write: bucket/Pulumi.yaml, text: "{name: shop, runtime: yaml, backend: {url: 's3://states/'}}"}
  - {write: bucket-with-query/Pulumi.yaml, text: "{name: shop, runtime: yaml, backend: {url: 's3://states?region=north'}}"}
  - {write: bucket-by-variable/Pulumi.yaml, text: *project}
  - {write: encrypted/Pulumi.yaml, text: '{name: encrypted, runtime: yaml}'}
  - {write: in-home/Pulumi.dev.yaml, text: ''}
  - {write: in-home-absolute/Pulumi.dev.yaml, text: ''}
  - {write: in-home-other/Pulumi.dev.yaml, text: ''}
  - {write: bucket/Pulumi.dev.yaml, text: ''}
  - {write: bucket-with-query/Pulumi.dev.yaml, text: ''}
  - {write: bucket-by-variable/Pulumi.dev.yaml, text: ''}
  - write: encrypted/Pulumi.dev.yaml
    text: |
      sops:
        mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]
        version: 3.9.0
  - {check: recorded, name: valid, environment: {HOME: /srv/ci}}

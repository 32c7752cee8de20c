format: 2
scenario: moved
description: 'Something else was approved than what a deploy would do now: nothing is put out.'
repository: octo-org/site
cluster: none
versions: {filesync: v1.0.0}
digest: sha256:e6e17f242ae7ac8a3a74e4f4537de898b10966858c107cba4997dd66fab51231
steps:
- deploy: deploy
  files:
    sluiceway.yaml: |
      stacks:
        - path: www
          tool: filesync
          options:
            target: ../served
    www/index.html: |
      <h1>Hello</h1>
    www/robots.txt: |
      User-agent: *
  commands:
  - run: filesync --version
    stdout: |
      filesync 1.0.0
  - run: filesync plan <files> ../served
    stdout: |
      {"digest": "2b63dd03597be0da", "files": [{"name": "index.html", "op": "create"}, {"name": "robots.txt", "op": "create"}]}

format: 2
scenario: update
description: A page is changed, one is added and one is taken away, after a deploy. The row shows all three, the deploy makes them, and then the stack is in sync.
repository: octo-org/site
cluster: none
versions: {filesync: v1.0.0}
digest: sha256:10fc1ed3a2b772ba3bbb811b4bda176bb463325ab854e004d0ebe1839172bb62
steps:
- check_version: check_version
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
    stdout: &output |
      filesync 1.0.0
- preview: preview
  files:
    www/about.html: |
      <h1>About</h1>
    www/index.html: |
      <h1>Hello, world</h1>
    www/robots.txt: null
  commands:
  - run: filesync --version
    stdout: *output
  - run: filesync plan <files> ../served
    stdout: &plan |
      {"digest": "064dc955611089d5", "files": [{"name": "about.html", "op": "create"}, {"name": "index.html", "op": "update"}, {"name": "robots.txt", "op": "delete"}]}
- diff: diff
  commands:
  - run: filesync --version
    stdout: *output
  - run: filesync diff <files> ../served
    stdout: |
      --- a/about.html
      +++ b/about.html
      @@ -0,0 +1 @@
      +<h1>About</h1>
      --- a/index.html
      +++ b/index.html
      @@ -1 +1 @@
      -<h1>Hello</h1>
      +<h1>Hello, world</h1>
      --- a/robots.txt
      +++ b/robots.txt
      @@ -1 +0,0 @@
      -User-agent: *
- drift: drift
  commands:
  - run: filesync --version
    stdout: *output
  - run: filesync plan <files> ../served
    stdout: *plan
- deploy: deploy
  commands:
  - run: filesync --version
    stdout: *output
  - run: filesync plan <files> ../served
    stdout: *plan
  - run: filesync sync <files> ../served --digest 064dc955611089d5
- preview: after
  commands:
  - run: filesync --version
    stdout: *output
  - run: filesync plan <files> ../served
    stdout: |
      {"digest": "4f53cda18c2baa0c", "files": []}

format: 1
scenario: dependencies-nested
description: A chart depends on a local one that depends on another. The lower one is packaged first, so that the diff holds
  the objects of the lowest.
repository: octo-org/shop
cluster: local
versions:
  helm: v3.18.0
  helm-diff: v3.15.11
  server: v1.34.4
steps:
- name: preview
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: preview/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: preview/2-diff.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/queue
    exit: 0
    stdout: preview/3-dependency.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/worker
    exit: 0
    stdout: preview/4-dependency.stdout
    stderr: preview/4-dependency.stderr
  - argv:
    - helm
    - diff
    - upgrade
    - worker
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=structured
    - --no-color
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/5-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-version.stdout
  - argv:
    - helm
    - get
    - all
    - worker
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: preview/7-get.stderr
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stderr: preview/8-show.stderr
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/9-template.stdout
    stderr: preview/9-template.stderr
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/10-install.stdout
- name: deploy
  does: deploy
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: deploy/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: deploy/2-diff.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/queue
    exit: 0
    stdout: deploy/3-dependency.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/worker
    exit: 0
    stdout: deploy/4-dependency.stdout
    stderr: deploy/4-dependency.stderr
  - argv:
    - helm
    - diff
    - upgrade
    - worker
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=structured
    - --no-color
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/5-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/6-version.stdout
  - argv:
    - helm
    - get
    - all
    - worker
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: deploy/7-get.stderr
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stderr: deploy/8-show.stderr
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/9-template.stdout
    stderr: deploy/9-template.stderr
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/10-install.stdout
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/11-template.stdout
    stderr: deploy/11-template.stderr
  - argv:
    - helm
    - history
    - worker
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: deploy/12-history.stderr
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/13-install.stdout
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/14-version.stdout
  - argv:
    - helm
    - upgrade
    - worker
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --atomic
    - --hide-notes
    - --skip-crds
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/15-upgrade.stdout
    stderr: deploy/15-upgrade.stderr
  - argv:
    - helm
    - history
    - worker
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/16-history.stdout
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/17-install.stdout
- name: after
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: after/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: after/2-diff.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/queue
    exit: 0
    stdout: after/3-dependency.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/worker
    exit: 0
    stdout: after/4-dependency.stdout
    stderr: after/4-dependency.stderr
  - argv:
    - helm
    - diff
    - upgrade
    - worker
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=structured
    - --no-color
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: after/5-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: after/6-version.stdout
  - argv:
    - helm
    - get
    - all
    - worker
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: after/7-get.stdout
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --is-upgrade
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: after/8-template.stdout
    stderr: after/8-template.stderr

format: 1
scenario: dependencies
description: A chart that depends on a local one, which is packaged before anything is asked about the release.
repository: octo-org/shop
cluster: local
versions:
  helm: v4.3.0
  helm-diff: v3.15.11
  server: v1.37.2
steps:
- name: prepare
  does: prepare
  commands:
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/worker
    exit: 0
    stdout: prepare/1-dependency.stdout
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
    cwd: <root>/charts/worker
    exit: 0
    stdout: preview/3-dependency.stdout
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
    stdout: preview/4-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/5-version.stdout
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
    stderr: preview/6-get.stderr
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stderr: preview/7-show.stderr
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/8-template.stdout
    stderr: preview/8-template.stderr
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
    stdout: preview/9-install.stdout
- name: changed
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: changed/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: changed/2-diff.stdout
  - argv:
    - helm
    - dependency
    - build
    - .
    cwd: <root>/charts/worker
    exit: 0
    stdout: changed/3-dependency.stdout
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
    stdout: changed/4-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: changed/5-version.stdout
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
    stdout: changed/6-get.stdout
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --is-upgrade
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: changed/7-template.stdout
    stderr: changed/7-template.stderr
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
    stdout: changed/8-install.stdout

format: 1
scenario: mixed
description: Creates, updates and deletes in two releases at once, a Secret among them.
repository: octo-org/shop
cluster: local
versions:
  helm: v4.3.0
  helm-diff: v3.15.11
  server: v1.37.2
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
    - web
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=structured
    - --no-color
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/5-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-version.stdout
  - argv:
    - helm
    - get
    - all
    - web
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/7-get.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --is-upgrade
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/8-template.stdout
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/9-install.stdout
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
    stdout: preview/10-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/11-version.stdout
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
    stdout: preview/12-get.stdout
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
    stdout: preview/13-template.stdout
    stderr: preview/13-template.stderr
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
    stdout: preview/14-install.stdout

format: 1
scenario: no-changes
description: A deployed release is as the code says, and so is the cluster.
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
    stdout: preview/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/4-version.stdout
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
    stdout: preview/5-get.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --is-upgrade
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-template.stdout
- name: drift
  does: drift
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: drift/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: drift/2-diff.stdout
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
    stdout: drift/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: drift/4-version.stdout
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
    stdout: drift/5-get.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --is-upgrade
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: drift/6-template.stdout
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
    - --three-way-merge
    - --no-hooks
    - --output=structured
    - --no-color
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: drift/7-diff.stdout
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
    - --three-way-merge
    - --no-hooks
    - --output=diff
    - --no-color
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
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
    stdout: drift/9-install.stdout

format: 1
scenario: conflict
description: Someone took a field over with kubectl, and a deploy is not asked to repair drift. Helm 4 would fail on the conflict,
  and is not started; Helm 3 sets the field.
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
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-template.stdout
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
    stdout: preview/7-install.stdout
  - argv:
    - helm
    - get
    - metadata
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/8-get.stdout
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
    stdout: deploy/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/4-version.stdout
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
    stdout: deploy/5-get.stdout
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
    stdout: deploy/6-template.stdout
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
    stdout: deploy/7-install.stdout
  - argv:
    - helm
    - get
    - metadata
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/8-get.stdout
- name: after
  does: drift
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
    stdout: after/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: after/4-version.stdout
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
    stdout: after/5-get.stdout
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
    stdout: after/6-template.stdout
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
    stdout: after/7-install.stdout
  - argv:
    - helm
    - get
    - metadata
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: after/8-get.stdout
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
    stdout: after/9-diff.stdout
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
    stdout: after/10-diff.stdout

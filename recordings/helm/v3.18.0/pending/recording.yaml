format: 1
scenario: pending
description: A job was killed while helm upgraded the release, so the release is left pending. It has no hash until someone
  rolls it back.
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
    - history
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-history.stdout
  - argv:
    - helm
    - get
    - all
    - web
    - --namespace=shop
    - --revision=1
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
- name: rolled-back
  does: deploy
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: rolled-back/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: rolled-back/2-diff.stdout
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
    stdout: rolled-back/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: rolled-back/4-version.stdout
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
    stdout: rolled-back/5-get.stdout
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
    stdout: rolled-back/6-template.stdout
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
    stdout: rolled-back/7-install.stdout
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
    stdout: rolled-back/8-template.stdout
  - argv:
    - helm
    - history
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: rolled-back/9-history.stdout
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
    stdout: rolled-back/10-install.stdout
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: rolled-back/11-version.stdout
  - argv:
    - helm
    - upgrade
    - web
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --atomic
    - --hide-notes
    - --values=values-shop.yaml
    - --skip-crds
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: rolled-back/12-upgrade.stdout
  - argv:
    - helm
    - history
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: rolled-back/13-history.stdout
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
    stdout: rolled-back/14-install.stdout

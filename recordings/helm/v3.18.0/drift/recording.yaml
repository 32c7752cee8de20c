format: 1
scenario: drift
description: Someone scales the Deployment, edits its image, patches the ConfigMap and the Secret, adds a label that the chart
  does not set, and deletes the Service.
repository: octo-org/shop
cluster: local
versions:
  helm: v3.18.0
  helm-diff: v3.15.11
  server: v1.34.4
steps:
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
    stdout: drift/8-diff.stdout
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

format: 1
scenario: program-error
description: A template that asks for a value that is not there, then one whose text is no YAML. Nothing can be shown.
repository: octo-org/shop
cluster: local
versions:
  helm: v3.18.0
  helm-diff: v3.15.11
  server: v1.34.4
steps:
- name: not-rendered
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: not-rendered/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: not-rendered/2-diff.stdout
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
    exit: 1
    stderr: not-rendered/3-diff.stderr
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: not-rendered/4-version.stdout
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
    exit: 1
    stderr: not-rendered/5-get.stderr
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: not-rendered/6-template.stderr
- name: not-yaml
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: not-yaml/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: not-yaml/2-diff.stdout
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
    exit: 1
    stderr: not-yaml/3-diff.stderr
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: not-yaml/4-version.stdout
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
    exit: 1
    stderr: not-yaml/5-get.stderr
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: not-yaml/6-template.stderr

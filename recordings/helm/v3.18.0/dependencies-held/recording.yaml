format: 1
scenario: dependencies-held
description: A chart holds a dependency of a repository that helm does not know, and an old copy of a local one. Only the
  local one is packaged, and the old copy is not rendered. Once all that is listed lies in the chart, nothing is built.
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
    - template
    - worker
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --skip-schema-validation
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/10-template.stdout
    stderr: preview/10-template.stderr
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
    stdout: preview/11-install.stdout
- name: all-held
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: all-held/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: all-held/2-diff.stdout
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
    stdout: all-held/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: all-held/4-version.stdout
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
    stderr: all-held/5-get.stderr
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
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
    stdout: all-held/7-template.stdout
  - argv:
    - helm
    - template
    - worker
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --skip-schema-validation
    cwd: <root>/charts/worker
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: all-held/8-template.stdout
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
    stdout: all-held/9-install.stdout

# The options of a Helm stack. Names of releases and values files were tried with helm v3.18.0 and v4.3.0.
# test_cases.py explains the format.

release:
  file: 'stacks: [{path: web, tool: helm, options: {namespace: shop, chart: ./, release: $value}}]'
  at: '1 stacks[0].options.release: '
  valid: [a, '1', a.b, a-b, a--b, '1.2', a.b-c, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]
  invalid:
    - values: ['', a..b, a.-b, a-.b, a-, -a, a., .a, A, a_b, a b, é, "a\n", --x, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]
      problem: expected at most 53 lower-case letters, digits, `-` and `.`, with a letter or digit at both ends and around
        each `.`
    - values: [1]
      problem: 'expected text, found a number: write it in quotes, `"1"`'
    - values: [null]
      problem: expected text, found no value
  editorAccepts: ["a\n"]

a chart without a version:
  file: 'stacks: [{path: web, tool: helm, options: {release: web, namespace: shop, chart: $value}}]'
  at: '1 stacks[0].options.chart: '
  valid: [., .., ./, ./chart, ../charts/web, ./a b, ./a/../b, ./é, ./a..b]
  invalid:
    - values: ['']
      problem: 'is empty: set a value, or remove the key'
    - values: [redis, a/b/c, -a/b, a/-b, a/.., ~/chart, .hidden/chart, '...', 'file://../chart', 'oci://host', 'oci://host/Charts',
        'oci://user:password@host/chart', 'oci://host/chart@sha256:0a', 'OCI://host/chart']
      problem: expected `./path` or `../path` for a chart of this repo, and for any other `repo/name`, `oci://host/path`,
        or a name together with the option `repository`
    - values: ['oci://host/chart:1.2.3']
      problem: 'contains a tag: move it to the option `version`'
    - values: ['https://example.com/x.tgz']
      problem: 'is a URL: name the chart here, and its repository in `repository`'
    - values: [/chart]
      problem: "is absolute: write a chart of this repo as `./path`, relative to the stack's directory"
    - values: [./a\b]
      problem: 'contains a backslash: use forward slashes'
    - values: ['./a ']
      problem: 'ends in whitespace, which helm drops: remove it'
    - values: ["./a\0", "a/b\n"]
      problem: "contains a line break or another invisible character: remove it"
    - values: [1]
      problem: 'expected text, found a number: write it in quotes, `"1"`'
    - values: [null]
      problem: expected text, found no value
    - values: [[./x]]
      problem: expected text, found a list
  editorAccepts: ['./a ']

a chart with a version:
  file: 'stacks: [{path: web, tool: helm, options: {release: web, namespace: shop, version: 1.2.3, chart: $value}}]'
  at: '1 stacks[0].options.chart: '
  valid: [bitnami/redis, my_repo/Chart.x-y_z, 'oci://registry.example.com/charts/redis', 'oci://localhost:5000/a', 'oci://registry.example.com/charts/redis@sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a']
  invalid:
    - values: ['']
      problem: 'is empty: set a value, or remove the key'
    - values: [redis, a/b/c, -a/b, a/-b, a/.., ~/chart, .hidden/chart, '...', 'file://../chart', 'oci://host', 'oci://host/Charts',
        'oci://user:password@host/chart', 'oci://host/chart@sha256:0a', 'OCI://host/chart']
      problem: expected `./path` or `../path` for a chart of this repo, and for any other `repo/name`, `oci://host/path`,
        or a name together with the option `repository`
    - values: ['oci://host/chart:1.2.3']
      problem: 'contains a tag: move it to the option `version`'
    - values: ['https://example.com/x.tgz']
      problem: 'is a URL: name the chart here, and its repository in `repository`'
    - values: [/chart]
      problem: "is absolute: write a chart of this repo as `./path`, relative to the stack's directory"
    - values: ["a/b\n"]
      problem: "contains a line break or another invisible character: remove it"
    - values: [1]
      problem: 'expected text, found a number: write it in quotes, `"1"`'
    - values: [null]
      problem: expected text, found no value
    - values: [[./x]]
      problem: expected text, found a list
  editorAccepts: ["a/b\n"]

version:
  file: 'stacks: [{path: web, tool: helm, options: {release: web, namespace: shop, chart: bitnami/redis, version: $value}}]'
  at: '1 stacks[0].options.version: '
  valid: [1.2.3, v1.2.3, 0.0.0, 1.2.3-rc.1, 1.2.3-0a.x-y, 1.2.3+build.01, 1.2.3-a+b, 10.20.30]
  invalid:
    - values: ['', latest, '1', '1.2', 1.x, 1.2.x, 1.2.*, '*', '>=1.2.3', =1.2.3, ^1.2.3, ~1.2.3, 1.2.3 - 2.0.0, 1.2.3
          || 1.2.4, '1.2.3,1.2.4', ' 1.2.3', '1.2.3 ', "1.2.3\n", 01.2.3, 1.2.3-01, V1.2.3, 1.2.3-, 1.2.3+, 1.2.3.4, -1.2.3,
        1.2.3-a..b]
      problem: 'expected one exact version, such as `1.2.3` or `1.2.3-rc.1`: no range, no `latest`'
    - values: [null]
      problem: expected text, found no value
  editorAccepts: ["1.2.3\n"]

repository:
  file: 'stacks: [{path: web, tool: helm, options: {release: web, namespace: shop, chart: redis, version: 1.2.3, repository: $value}}]'
  at: '1 stacks[0].options.repository: '
  valid: ['https://charts.example.com', 'http://localhost:8080/a/b/', 'https://[::1]:8443']
  invalid:
    - values: ['', charts.example.com, 'ftp://example.com', 'https://', 'https://example.com/a b', 'https://example.com/?token=a']
      problem: expected the URL of a chart repository, such as `https://charts.example.com/stable`
    - values: ['https://user:p%40ss@example.com/a', 'https://token@example.com', 'https://user:pass/word@example.com']
      problem: 'contains a login: remove this option, run `helm repo add --password-stdin` in the job, and write the chart as `repo/name`'
    - values: ['oci://registry.example.com/charts']
      problem: 'is a registry: remove it, and write the chart as `oci://host/path/name`'

valuesFiles:
  file: 'stacks: [{path: web, tool: helm, options: {release: web, namespace: shop, chart: ./, valuesFiles: [x.yaml, $value]}}]'
  at: '1 stacks[0].options.valuesFiles[1]: '
  valid: [values.yaml, ./values.yaml, ../common.yaml, a b.yaml, a'b.yaml, a%20b.yaml, 'a?b#c.yaml', ~x.yaml, $HOME.yaml,
    '[x]{y}*.yaml', é.yaml, a=b.yaml, =x, '@x.yaml', a//b.yaml, 'a/b:c.yaml', ' a.yaml', x]
  invalid:
    - values: ['']
      problem: 'is empty: set a value, or remove the key'
    - values: ['-', ' - ']
      problem: 'is `-`, which makes helm read its standard input: name a file'
    - values: [--set=a=b]
      problem: 'starts with `-`, like a flag: put `./` in front of it'
    - values: [/etc/values.yaml]
      problem: "is absolute: write it relative to the stack's directory"
    - values: ['https://example.com/values.yaml', 'http:b.yaml', 'oci:b.yaml', 'secrets://values.yaml', '1:b.yaml', ':b.yaml']
      problem: 'contains a `:`, so helm treats it as a URL: name a file of this repo, without a `:`'
    - values: ['a,b.yaml']
      problem: 'contains `,`, at which helm splits the flag: rename the file'
    - values: [a"b.yaml]
      problem: 'contains `"`, at which helm splits the flag: rename the file'
    - values: [a%.yaml]
      problem: "contains a `%` that helm rejects as an invalid URL escape: rename the file"
    - values: [a\b.yaml]
      problem: 'contains a backslash: use forward slashes'
    - values: ["a\tb.yaml", "a\0.yaml", "a\u200b.yaml"]
      problem: "contains a line break or another invisible character: remove it"
    - values: [values/, .., a/.]
      problem: names a directory, expected a file
  editorAccepts: [' - ', a%.yaml, "a\u200b.yaml", .., a/.]

other keys:
  file: 'stacks: [{path: web, tool: helm, options: {release: web, namespace: shop, $text}}]'
  at: 1 stacks[0].options.
  valid: ['chart: ./, valuesFiles: [values.yaml, ../common.yaml], createNamespace: true']
  invalid:
    - values: ['chart: bitnami/redis, version: 1.2.3, repository: "https://a.example"', 'chart: ./, repository: "https://a.example"']
      problem: 'repository: needs `chart` to be only a name, such as `redis`: change one of them'
    - values: ['chart: bitnami/redis', 'chart: redis, repository: "https://a.example"']
      problem: 'version: is required for a remote chart: set one exact version'
    - values: ['chart: ./, version: 1.2.3']
      problem: 'version: is not allowed for a local chart, which is deployed as it is: remove it'
    - values: ['chart: ./, valuesFiles: values.yaml']
      problem: 'valuesFiles: expected a list, found text: write each item on its own line, after `- `'
    - values: ["chart: ./, createNamespace: 'true'"]
      problem: 'createNamespace: expected true or false, found text: write true or false, without quotes'
    - values: ['chart: ./, createNamespace: null']
      problem: 'createNamespace: expected true or false, found no value'
    - values: ['chart: ./, takeOwnership: true']
      problem: 'takeOwnership: unknown key. Known here: release, namespace, context, chart, repository, version, valuesFiles, createNamespace,
        ignoreDifferences, wait, waitForJobs, timeout, rollback'
    - values: ['chart: ./, values_files: []']
      problem: 'values_files: unknown key; did you mean `valuesFiles`? Known here: release, namespace, context, chart, repository, version,
        valuesFiles, createNamespace, ignoreDifferences, wait, waitForJobs, timeout, rollback'
    - values: ['chart: ./, prune: true']
      problem: 'prune: unknown key. Known here: release, namespace, context, chart, repository, version, valuesFiles, createNamespace, ignoreDifferences,
        wait, waitForJobs, timeout, rollback'

a wrong key and a wrong combination do not hide each other:
  file: 'stacks: [{path: web, tool: helm, options: $value}]'
  at: 1 stacks[0].options.
  invalid:
    - values:
        - {release: A, namespace: B, chart: ../x, version: 1.x, valuesFiles: [a, '-'], 'no': 1}
      problem:
        - 'release: expected at most 53 lower-case letters, digits, `-` and `.`, with a letter or digit at both ends and
          around each `.`'
        - 'namespace: expected a DNS label: at most 63 lower-case letters, digits and `-`, a letter or digit first and
          last'
        - 'version: expected one exact version, such as `1.2.3` or `1.2.3-rc.1`: no range, no `latest`'
        - 'version: is not allowed for a local chart, which is deployed as it is: remove it'
        - 'valuesFiles[1]: is `-`, which makes helm read its standard input: name a file'
        - 'no: unknown key. Known here: release, namespace, context, chart, repository, version, valuesFiles, createNamespace, ignoreDifferences,
          wait, waitForJobs, timeout, rollback'
    - values:
        - {chart: a/b}
      problem:
        - 'release: is required: the name of the release'
        - 'namespace: is required: the namespace of the release (`--namespace`)'
        - 'version: is required for a remote chart: set one exact version'
    - values:
        - {release: web, namespace: shop}
      problem: "chart: is required: a local chart, as `./path` or `../path` from the stack's directory,\
          \ or a remote one, as `repo/name`, `oci://host/path`, or its name in `repository`"

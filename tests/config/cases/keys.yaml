# Single keys of sluiceway.yaml. test_cases.py explains the format.

keys of the file:
  file: $text
  at: '1 '
  invalid:
    - values: ['stack: []']
      problem: 'stack: unknown key; did you mean `stacks`? Known here: repository, formerRepositories, targets, stacks, drift,
        ignore, deploys, tickers, protect, hold, autoDeploy, scan, dashboard'
    - values: ['"a\nb": 1']
      problem: '["a\nb"]: unknown key. Known here: repository, formerRepositories, targets, stacks, drift,
        ignore, deploys, tickers, protect, hold, autoDeploy, scan, dashboard'
    - values: ['1: x']
      problem: '["1"]: unknown key. Known here: repository, formerRepositories, targets, stacks, drift,
        ignore, deploys, tickers, protect, hold, autoDeploy, scan, dashboard'
    - values: ['"<x>": 1']
      problem: '["<x>"]: unknown key. Known here: repository, formerRepositories, targets, stacks, drift,
        ignore, deploys, tickers, protect, hold, autoDeploy, scan, dashboard'
    - values: ['ignore: [{glob: a, reason: b, "<text>": c}]']
      problem: 'ignore[0]["<text>"]: unknown key. Known here: glob, reason'
    - values: ['stacks: web']
      problem: 'stacks: expected a list, found text: write each item on its own line, after `- `'
    - values: ['stacks:']
      problem: 'stacks: expected a list, found no value'
    - values: ['stacks: [web]']
      problem: 'stacks[0]: expected a mapping, found text. Known keys: path, targets, name, id, tool, options, set,
        inputs, previewTimeout, deployTimeout, dependsOn, drift, envFile, environment, tickers, protect, unprotect, hold,
        autoDeploy, destroy'
    - values: ['drift: true']
      problem: 'drift: expected a mapping, found true: write `drift: {enabled: true}`'
    - values: ['scan: true']
      problem: 'scan: expected a mapping, found true: write `scan: {unrelated: …}`'
    - values: ['scan: {logDiff: on}']
      problem: 'scan.logDiff: expected true or false, found text: write true or false, without quotes'
    - values: ['deploys: no']
      problem: 'deploys: expected true or false, found text: write true or false, without quotes'
    - values: ['ignore: [1]']
      problem: 'ignore[0]: expected text, found a number: write it in quotes, `"1"`'
    - values: ['ignore: [[a]]']
      problem: 'ignore[0]: expected text, found a list'
    - values: ['ignore: [{glob: a}]']
      problem: 'ignore[0].reason: is required: why they are skipped'
    - values: ["ignore: [{glob: a, reason: ''}]"]
      problem: 'ignore[0].reason: expected text of one line, not empty and without control characters'
    - values: ['ignore: [{glob: a, reason: b, why: c}]']
      problem: 'ignore[0].why: unknown key. Known here: glob, reason'
    - values: ["dashboard: {label: 'a,b'}"]
      problem: 'dashboard.label: expected the name of a label: one line of at most 50 characters, without a comma'
    - values: ["dashboard: {title: ' '}"]
      problem: 'dashboard.title: expected one line of at most 256 characters'
    - values: ['dashboard: {recentlyDeployed: 101}']
      problem: 'dashboard.recentlyDeployed: expected a whole number from 0 to 100, found another number'
    - values: ['dashboard: {timeZone: CEST}', 'dashboard: {timeZone: ../../etc/passwd}', 'dashboard: {timeZone: Europe}']
      problem: 'dashboard.timeZone: expected the name of an IANA time zone, such as `UTC` or `Europe/Berlin`'
    - values: ['[]']
      problem: ': expected a mapping. Known keys: repository, formerRepositories, targets, stacks, drift,
        ignore, deploys, tickers, protect, hold, autoDeploy, scan, dashboard'
    - values: ['tickers: everyone']
      problem: 'tickers: expected `write`, `maintain` or `admin`, or a list of logins'
    - values: ['scan: {unrelated: [/x]}']
      problem: 'scan.unrelated[0]: is absolute: write it relative to the root of the repo'
  editorAccepts: ['dashboard: {timeZone: CEST}', 'dashboard: {timeZone: Europe}']

keys of an entry:
  file: |
    stacks:
      - path: web
        tool: kubectl
        $text
  at: 4 stacks[0].
  invalid:
    - values: ['name: 1']
      problem: 'name: expected text, found a number: write it in quotes, `"1"`'
    - values: ['name: 010']
      problem: 'name: expected text, found a number: write it in quotes, `"010"`'
    - values: ['name: 1e3']
      problem: 'name: expected text, found a number: write it in quotes, `"1e3"`'
    - values: ['name: true']
      problem: 'name: expected text, found true: write it in quotes, `"true"`'
    - values: ['name: ']
      problem: 'name: expected text, found no value'
    - values: ['name: a/b', "name: ''"]
      problem: 'name: expected letters, digits, `.`, `_` and `-`'
    - values: ['id: a b']
      problem: 'id: expected letters, digits and `. _ / : @ + -`'
    - values: ['id: [a]']
      problem: 'id: expected text, found a list'
    - values: ['nam: x']
      problem: 'nam: unknown key; did you mean `name`? Known here: path, targets, name, id, tool, options, set,
        inputs, previewTimeout, deployTimeout, dependsOn, drift, envFile, environment, tickers, protect, unprotect, hold,
        autoDeploy, destroy'
    - values: ['depends_on: [x]']
      problem: 'depends_on: unknown key; did you mean `dependsOn`? Known here: path, targets, name, id, tool, options, set,
        inputs, previewTimeout, deployTimeout, dependsOn, drift, envFile, environment, tickers, protect, unprotect, hold,
        autoDeploy, destroy'
    - values: ['zzz: 1']
      problem: 'zzz: unknown key. Known here: path, targets, name, id, tool, options, set,
        inputs, previewTimeout, deployTimeout, dependsOn, drift, envFile, environment, tickers, protect, unprotect, hold,
        autoDeploy, destroy'
    - values: ['context: kind']
      problem: 'context: is an option of the tool: write it under `options` as `options: {context: …}`'
    - values: ['inputs: base/**']
      problem: 'inputs: expected a list, found text: write each item on its own line, after `- `'
    - values: ['inputs: [/etc]']
      problem: 'inputs[0]: is absolute: write it relative to the root of the repo'
    - values: ["inputs: ['a/../x']", "inputs: ['../']", "inputs: ['../..']"]
      problem: 'inputs[0]: may have `..` only at its start, followed by a name, as in `../../modules/**`'
    - values: ["inputs: ['a{b,c}']"]
      problem: 'inputs[0]: contains `{`, which globs don''t support: only `*`, `**` and `?` are special'
    - values: ["inputs: ['!a']"]
      problem: 'inputs[0]: contains `!`, which globs don''t support: only `*`, `**` and `?` are special'
    - values: ["inputs: ['a**']"]
      problem: 'inputs[0]: has `**` next to other characters: use `**` alone between slashes, or `*` within a name'
    - values: ['previewTimeout: 0', 'previewTimeout: 1.5']
      problem: 'previewTimeout: expected a whole number from 1 to 10080, found another number'
    - values: ["previewTimeout: '5'", 'previewTimeout: 5m']
      problem: 'previewTimeout: expected a whole number from 1 to 10080, found text'
    - values: ['previewTimeout: true']
      problem: 'previewTimeout: expected a whole number from 1 to 10080, found true'
    - values: ['dependsOn: db']
      problem: 'dependsOn: expected a list, found text: write each item on its own line, after `- `'
    - values: ['dependsOn: [1]']
      problem: 'dependsOn[0]: expected text, found a number: write it in quotes, `"1"`'
    - values: ['drift: true']
      problem: 'drift: expected a mapping, found true: write `drift: {enabled: true}`'
    - values: ['drift: false']
      problem: 'drift: expected a mapping, found false: write `drift: {enabled: false}`'
    - values: ["drift: {enabled: 'yes'}"]
      problem: 'drift.enabled: expected true or false, found text: write true or false, without quotes'
    - values: ['drift: {enable: true}']
      problem: 'drift.enable: unknown key; did you mean `enabled`? Known here: enabled'
    - values: ['envFile: ../.env']
      problem: 'envFile: contains `..`: write it relative to the root of the repo'
    - values: ['envFile: .', 'envFile: a/']
      problem: 'envFile: names a directory, expected a file'
    - values: ["environment: ''"]
      problem: 'environment: expected one line of at most 255 characters'
    - values: ['tickers: everyone', 'tickers: {}']
      problem: 'tickers: expected `write`, `maintain` or `admin`, or a list of logins'
    - values: ['tickers: []']
      problem: 'tickers: is an empty list: to turn deploys off, write `deploys: false` at the top of the file'
    - values: ["tickers: ['@octocat']"]
      problem: 'tickers[0]: starts with `@`: write the login alone'
    - values: ['tickers: [admin]']
      problem: 'tickers[0]: is a role, not a login: write `tickers: admin`, without a list'
    - values: ['tickers: [a b]']
      problem: 'tickers[0]: expected a GitHub login: letters, digits and `-`'
    - values: ['deployTimeout: 9999999999999999999999999']
      problem: 'deployTimeout: expected a whole number from 1 to 10080, found another number'
  editorAccepts: ["inputs: ['a**']", 'envFile: .', 'envFile: a/']

a path stays inside the repo and has one spelling:
  file: 'stacks: [{tool: kubectl, path: $value}]'
  at: '1 stacks[0].path: '
  valid: [..web, web.., a/..., -web, '~', 'a:b', '#x']
  invalid:
    - values: ['']
      problem: 'is empty: write `.` for the root of the repo'
    - values: [/srv/web, 'C:/web']
      problem: 'is absolute: write it relative to the root of the repo'
    - values: [apps\web]
      problem: 'contains a backslash: use forward slashes'
    - values: [../web, apps/../web, ..]
      problem: 'contains `..`: write it relative to the root of the repo'
    - values: ["a\0b", "a\nb"]
      problem: 'contains a control character or a line break: remove it'
    - values: [apps//web, apps/./web]
      problem: 'has redundant slashes or dots: write `apps/web`'
  editorAccepts: ['C:/web', apps//web, apps/./web]

a shown value names something:
  file: 'dashboard: {showValues: [spec, $value]}'
  at: '1 dashboard.showValues[1]: '
  valid: [spec.replicas, 'spec.containers[*].image', 'metadata.labels["app.kubernetes.io/*"]', spec.*.image]
  invalid:
    - values: ['', '*', '*.*', '[*]', '*[*].*', ., '*["*"]']
      problem: 'has only wildcards, so it would show every value at that depth: name a field'
    - values: ['**', spec.**]
      problem: 'contains `**`, which could reveal more values than you intend: use one `*` for each name'

an entry has a path and a tool:
  file: 'stacks: [$value]'
  at: 1 stacks[0].
  invalid:
    - values:
        - {path: web}
      problem: 'tool: is required, because no stack was found at this path: name the tool that deploys it'
    - values:
        - {tool: kubectl}
      problem: "path: is required: the stack's directory (for kubectl also a single file), relative to the root of the\
        \ repo, with forward slashes; `.` is the root. With `*` or `**`, the entry is one stack for each\
        \ directory that matches and has files for the tool"
    - values:
        - {path: web, options: {prune: true}}
      problem:
        - 'tool: is required, because no stack was found at this path: name the tool that deploys it'
        - "options: options belong to a tool: add `tool` to this entry"
    - values:
        - {path: web, tool: helm}
      problem:
        - 'options.release: is required: the name of the release'
        - 'options.namespace: is required: the namespace of the release (`--namespace`)'
        - "options.chart: is required: a local chart, as `./path` or `../path` from the stack's directory,\
          \ or a remote one, as `repo/name`, `oci://host/path`, or its name in `repository`"

whole files:
  file: $value
  valid:
    - {}
    - {stacks: []}
    - {stacks: [{path: web, tool: kubectl}]}
    - {stacks: [{path: web, tool: kubectl, options: {}}]}
    - {stacks: [{path: web, tool: kubectl, name: eu, id: web@eu, options: {context: kind, namespace: shop, prune: true,
            fieldManager: x, concurrency: 64}, inputs: [base/**, '*.yaml'], previewTimeout: 1, deployTimeout: 10080, drift: {
            enabled: true}, envFile: web/.env, environment: production, tickers: [octocat]}]}
    - {stacks: [{path: a, tool: kubectl, dependsOn: [b]}, {path: b, tool: kubectl}]}
    - {ignore: [a/*, {glob: b/**, reason: old}], tickers: admin, deploys: false}
    - {scan: {unrelated: [docs/**], logDiff: true}, drift: {enabled: true}}
    - {dashboard: {showValues: [spec.replicas, spec.*.image], timeZone: Europe/Berlin, title: x}}

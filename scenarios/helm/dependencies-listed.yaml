description: >-
  Each stack lists its dependencies in another way: under aliases, with a lock file, or in ranges of versions.
example: helm-basic
repository: octo-org/shop
showInputs: true
services: [charts]
stacks:
  - {path: aliases, tool: helm, options: {release: aliases, namespace: shop, chart: ./}}
  - {path: locked, tool: helm, options: {release: locked, namespace: shop, chart: ./}}
  - {path: lock-outdated, tool: helm, options: {release: lock-outdated, namespace: shop, chart: ./}}
  - {path: in-range, tool: helm, options: {release: in-range, namespace: shop, chart: ./}}
  - {path: out-of-range, tool: helm, options: {release: out-of-range, namespace: shop, chart: ./}}
  - {path: below-one, tool: helm, options: {release: below-one, namespace: shop, chart: ./}}
  - {path: pre-release, tool: helm, options: {release: pre-release, namespace: shop, chart: ./}}
  - {path: unreadable-range, tool: helm, options: {release: unreadable-range, namespace: shop, chart: ./}}
  - {path: passed-over, tool: helm, options: {release: passed-over, namespace: shop, chart: ./}}
steps:
  # A local chart under two aliases is packaged once, and rendered twice.
  - write: aliases/Chart.yaml
    text: |
      apiVersion: v2
      name: aliases
      version: 1.0.0
      dependencies:
        - {name: base, alias: first, version: 1.0.0, repository: 'file://../library'}
        - {name: base, alias: second, version: 1.0.0, repository: 'file://../library'}
  - write: library/Chart.yaml
    text: "{apiVersion: v2, name: base, version: 1.0.0}"
  - write: library/templates/named.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Chart.Name }}-{{ .Chart.Version | replace "." "-" }}
  # A remote chart under two aliases, which the lock file holds at two versions. The repository has a newer one.
  - write: remote/Chart.yaml
    text: "{apiVersion: v2, name: remote, version: 1.0.0}"
  - write: remote/templates/named.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Chart.Name }}-{{ .Chart.Version | replace "." "-" }}
  - publish: remote
    to: charts
  - write: remote/Chart.yaml
    text: "{apiVersion: v2, name: remote, version: 1.1.0}"
  - publish: remote
    to: charts
  - write: remote/Chart.yaml
    text: "{apiVersion: v2, name: remote, version: 1.1.1}"
  - publish: remote
    to: charts
  - write: locked/Chart.yaml
    text: |
      apiVersion: v2
      name: locked
      version: 1.0.0
      dependencies:
        - {name: remote, alias: older, version: 1.0.x, repository: 'https://charts.test:8080'}
        - {name: remote, alias: newer, version: 1.1.x, repository: 'https://charts.test:8080'}
  - write: locked/Chart.lock
    text: |
      dependencies:
        - {name: remote, version: 1.0.0, repository: 'https://charts.test:8080'}
        - {name: remote, version: 1.1.0, repository: 'https://charts.test:8080/'}
  # No entry of the lock file fits: one has another version, one another address, one another name.
  - write: lock-outdated/Chart.yaml
    text: |
      apiVersion: v2
      name: lock-outdated
      version: 1.0.0
      dependencies:
        - {name: remote, version: 1.1.x, repository: 'https://charts.test:8080'}
  - write: lock-outdated/Chart.lock
    text: |
      dependencies:
        - {name: remote, version: 1.0.0, repository: 'https://charts.test:8080'}
        - {name: remote, version: 1.1.0, repository: '@elsewhere'}
        - {name: other, version: 1.1.0, repository: 'https://charts.test:8080'}
  # Every range allows the subchart, and helm agrees: it renders an object for each alias.
  - write: in-range/Chart.yaml
    text: |
      apiVersion: v2
      name: in-range
      version: 1.0.0
      dependencies:
        - {name: held, alias: exact, version: '=1.2.3'}
        - {name: held, alias: wildcards, version: '1.x.x'}
        - {name: held, alias: two-numbers, version: '1.2'}
        - {name: held, alias: both-bounds, version: '>=1.2.3, <=1.2.3'}
        - {name: held, alias: other-spellings, version: '=>1.2.3 =<1.2.3 ~>1.2'}
        - {name: held, alias: between, version: '>1.2.2 <1.2.4 !=1.2.4'}
        - {name: held, alias: short-bounds, version: '>1.1 <=1.2 !=1.3'}
        - {name: held, alias: tilde, version: '~1.2.0 ~1 ~0.0.0'}
        - {name: held, alias: caret, version: '^1.1.0 ^1'}
        - {name: held, alias: hyphen, version: '1.0.0 - 1.2.3'}
        - {name: held, alias: choice, version: '2.x || v1.2.3'}
        - {name: early, version: '>1.0.0-rc.2 <1.0.0-rc.a <1.0.0'}
        - {name: zero, version: '^0.2.1 ^0'}
  - write: in-range/charts/held/Chart.yaml
    text: "{apiVersion: v2, name: held, version: 1.2.3}"
  - write: in-range/charts/held/templates/named.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Chart.Name }}-{{ .Chart.Version | replace "." "-" }}
  - write: in-range/charts/early/Chart.yaml
    text: "{apiVersion: v2, name: early, version: 1.0.0-rc.10}"
  - write: in-range/charts/zero/Chart.yaml
    text: "{apiVersion: v2, name: zero, version: 0.2.3}"
  # No choice of these ranges allows the subchart.
  - write: out-of-range/Chart.yaml
    text: |
      apiVersion: v2
      name: out-of-range
      version: 1.0.0
      dependencies:
        - {name: held, version: '1.2.4 || =1.3 || !=1.2.3 || !=1.2 || >1.2.3 || >1.2 || <1.2.3 || >=1.2.4 || <=1.2.2 || ~1.1.0 || ~1.2.4 || ^0.1 || ^1.3 || 1.0.0 - 1.2.2 || >1 <2'}
  - write: out-of-range/charts/held/Chart.yaml
    text: "{apiVersion: v2, name: held, version: 1.2.3}"
  - write: below-one/Chart.yaml
    text: |
      apiVersion: v2
      name: below-one
      version: 1.0.0
      dependencies:
        - {name: held, version: '^0.1.0 || ^0.0.3 || ^0.0'}
  - write: below-one/charts/held/Chart.yaml
    text: "{apiVersion: v2, name: held, version: 0.2.3}"
  - write: pre-release/Chart.yaml
    text: |
      apiVersion: v2
      name: pre-release
      version: 1.0.0
      dependencies:
        - {name: held, version: '>=1.0.0 || >=1.2.3-rc.2 || <1.2.3-beta'}
  - write: pre-release/charts/held/Chart.yaml
    text: "{apiVersion: v2, name: held, version: 1.2.3-rc.1}"
  - write: unreadable-range/Chart.yaml
    text: |
      apiVersion: v2
      name: unreadable-range
      version: 1.0.0
      dependencies:
        - {name: held, version: '1.2.3 || newest'}
  - write: unreadable-range/charts/held/Chart.yaml
    text: "{apiVersion: v2, name: held, version: 1.2.3}"
  # Helm passes over a subchart whose directory starts with an underscore.
  - write: passed-over/Chart.yaml
    text: |
      apiVersion: v2
      name: passed-over
      version: 1.0.0
      dependencies:
        - {name: held, version: 1.0.0}
  - write: passed-over/charts/_held/Chart.yaml
    text: "{apiVersion: v2, name: held, version: 1.0.0}"
  - preview: recorded

format: 2
scenario: chart-inputs
description: Charts are built, searched and refused for what their files contain. Each stack is named after its case.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:eaceb0297e3a1c77a0a2c536cb38b87929ea7ccb6b79806bd1416ec765a3a2d9
scenario_digest: sha256:bccfc8b5ec5383748e6e301277e12237
steps:
- prepare: prepare
  files:
    a-diamond/Chart.yaml: |-
      {apiVersion: v2, name: diamond, version: 1.0.0, dependencies: [{name: middle, version: 1.0.0, repository: 'file://../middle'}, {name: base, version: 1.0.0, repository: 'file://../base'}]}
    base/Chart.yaml: |-
      {apiVersion: v2, name: base, version: 1.0.0}
    middle/Chart.lock: |-
      dependencies: [{name: base, version: 0.1.0, repository: 'file://../base'}]
    middle/Chart.yaml: |-
      {apiVersion: v2, name: middle, version: 1.0.0, dependencies: [{name: base, version: 1.0.0, repository: 'file://../base'}]}
    odd-locked-name/Chart.lock: |-
      dependencies: [{name: old, version: 1.0.0, repository: 'https://charts.test:8080'}]
    odd-locked-name/Chart.yaml: |-
      {apiVersion: v2, name: odd-locked-name, version: 1.0.0, dependencies: [{name: "a\u200bb", repository: "https://charts.test:8080"}]}
    odd-name/Chart.yaml: |-
      {apiVersion: v2, name: odd-name, version: 1.0.0, dependencies: [{name: "a\u200bb"}]}
    odd-package/Chart.lock: |-
      dependencies: [{name: old, version: 1.0.0, repository: 'https://charts.test:8080'}]
    odd-package/Chart.yaml: |-
      {apiVersion: v2, name: odd-package, version: 1.0.0}
    "odd-package/charts/a​b.tgz": !!binary |
      H4sIAAAAAAAA/wEACP/3b2xkL0NoYXJ0LnlhbWwAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDUzADAwMDAwMDAwMDAwADAxMDQ0NgAg
      MAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1c3RhcgAwMAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAB7YXBpVmVyc2lvbjogdjIsIG5hbWU6IG9sZCwgdmVyc2lvbjogMS4wLjB9
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAC6TyurAAgAAA==
    out-of-range/Chart.yaml: |-
      {apiVersion: v2, name: out-of-range, version: 1.0.0, dependencies: [{name: padded, version: '9 || >=1.0.0'}, {name: fraction, version: 1.5}, {name: last, version: '>2.0.0'}]}
    out-of-range/charts/fraction/Chart.yaml: |-
      {apiVersion: v2, name: fraction, version: 1.5.0}
    out-of-range/charts/last/Chart.yaml: |-
      {apiVersion: v2, name: last, version: 1.0.0}
    out-of-range/charts/padded/Chart.yaml: |-
      {apiVersion: v2, name: padded, version: 1.0.0}
    range-with-a-word/Chart.yaml: |-
      {apiVersion: v2, name: range-with-a-word, version: 1.0.0, dependencies: [{name: part, version: '1.0.0 newest'}]}
    range-with-a-word/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    sluiceway.yaml: |
      stacks:
      - path: a-diamond
        tool: helm
        options:
          release: diamond
          namespace: shop
          chart: ./
      - path: wrong-version
        tool: helm
        options:
          release: wrong-version
          namespace: shop
          chart: ./
      - path: odd-name
        tool: helm
        options:
          release: odd-name
          namespace: shop
          chart: ./
      - path: odd-locked-name
        tool: helm
        options:
          release: odd-locked-name
          namespace: shop
          chart: ./
      - path: odd-package
        tool: helm
        options:
          release: odd-package
          namespace: shop
          chart: ./
      - path: out-of-range
        tool: helm
        options:
          release: out-of-range
          namespace: shop
          chart: ./
      - path: range-with-a-word
        tool: helm
        options:
          release: range-with-a-word
          namespace: shop
          chart: ./
    wrong-version/Chart.yaml: |-
      {apiVersion: v2, name: wrong-version, version: 1.0.0, dependencies: [{name: base, version: 2.0.0, repository: 'file://../base'}]}
  commands:
  - run: helm dependency build .
    in: <root>/middle
    stdout: |
      Saving 1 charts
      Deleting outdated charts
  - run: helm dependency build .
    in: <root>/wrong-version
    exit: 1
    stderr: |
      Error: can't get a valid version for 1 subchart(s): "base" (repository "file://<root>/base", version "2.0.0"). Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml
  - run: helm dependency build .
    in: <root>/a-diamond
    stdout: |
      Saving 2 charts
      Deleting outdated charts
    stderr: |
      walk.go:75: found symbolic link in path: <root>/middle/Chart.lock resolves to <root>/middle/Chart.lock. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/middle/Chart.yaml resolves to <root>/middle/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/middle/Chart.lock resolves to <root>/middle/Chart.lock. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/middle/Chart.yaml resolves to <root>/middle/Chart.yaml. Contents of linked file included and used
- preview: preview
  files:
    a-diamond/Chart.yaml: null
    nested-package/Chart.yaml: |-
      {apiVersion: v2, name: nested-package, version: 1.0.0}
    nested-package/charts/outer.tgz: !!binary |
      H4sIAAAAAAAA/wEAGP/nb3V0ZXIvQ2hhcnQueWFtbAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDU1ADAwMDAwMDAwMDAwADAxMTAzMAAg
      MAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1c3RhcgAwMAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAB7YXBpVmVyc2lvbjogdjIsIG5hbWU6IG91dGVyLCB2ZXJzaW9uOiAxLjAu
      MH0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAG91dGVyL2NoYXJ0cy9pbm5lci50Z3oAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAw
      MDAwNjQ0ADAwMDAwMDAAMDAwMDAwMAAwMDAwMDAwNDAyNwAwMDAwMDAwMDAwMAAwMTIyMzMAIDAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAdXN0YXIAMDAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAH4sIAAAAAAAA/wEACP/3aW5uZXIvQ2hhcnQueWFtbAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDU1ADAwMDAwMDAw
      MDAwADAxMTAwNQAgMAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1
      c3RhcgAwMAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB7YXBpVmVyc2lvbjogdjIsIG5hbWU6IGlubmVyLCB2
      ZXJzaW9uOiAxLjAuMH0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAACpPMZKAAgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAG91dGVyL3RlbXBsYXRlcy9OT1RFUy50eHQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAwMDAwNjQ0
      ADAwMDAwMDAAMDAwMDAwMAAwMDAwMDAwMDAyNwAwMDAwMDAwMDAwMAAwMTI1MzEAIDAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAdXN0YXIAMDAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAe3sgLlJlbGVhc2UuUmV2aXNpb24gfX0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAALqpKsAAYAAA=
    nested-package/templates/a.yaml: |
      # Not .Release.Revision
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings-1}
    odd-locked-name/Chart.lock: null
    odd-locked-name/Chart.yaml: null
    odd-name/Chart.yaml: null
    odd-package/Chart.lock: null
    odd-package/Chart.yaml: null
    "odd-package/charts/a​b.tgz": null
    out-of-range/Chart.yaml: null
    out-of-range/charts/fraction/Chart.yaml: null
    out-of-range/charts/last/Chart.yaml: null
    out-of-range/charts/padded/Chart.yaml: null
    pinned/Chart.lock: |
      dependencies:
        - {name: part, version: 1.0.0, repository: 'https://charts.test:8080'}
        - {name: part, version: 1.1.0, repository: 'https://charts.test:8080'}
        - {name: unlocked, version: 1.0.0}
        - {name: other, version: 1.0.0, repository: 'https://charts.test:8080'}
    pinned/Chart.yaml: |
      apiVersion: v2
      name: pinned
      version: 1.0.0
      dependencies:
        - {name: part, alias: first, version: 1.x, repository: 'https://charts.test:8080'}
        - {name: part, alias: second, version: ^1, repository: 'https://charts.test:8080/'}
        - {name: other, version: 1.x, repository: 'https://charts.test:8080'}
        - {name: unlocked, version: 1.x}
    pinned/charts/a-part-1.0.0.tgz: !!binary |
      H4sIAAAAAAAA/wEACP/3cGFydC9DaGFydC55YW1sAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDU0ADAwMDAwMDAwMDAwADAxMDYzNwAg
      MAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1c3RhcgAwMAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAB7YXBpVmVyc2lvbjogdjIsIG5hbWU6IHBhcnQsIHZlcnNpb246IDEuMC4w
      fQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAACFauW3AAgAAA==
    pinned/charts/other/Chart.yaml: |-
      {apiVersion: v2, name: other, version: 1.0.0}
    pinned/charts/part-1.0.0/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    pinned/charts/part-1.1.0/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.1.0}
    pinned/charts/part-1.2.0/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.2.0}
    pinned/charts/unlocked-1.0.0/Chart.yaml: |-
      {apiVersion: v2, name: unlocked, version: 1.0.0}
    pinned/charts/unlocked-1.1.0/Chart.yaml: |-
      {apiVersion: v2, name: unlocked, version: 1.1.0}
    quotes-json/Chart.yaml: |-
      {apiVersion: v2, name: quotes-json, version: 1.0.0}
    quotes-json/templates/fail.yaml: |-
      {{ fail (.Files.Get "token.yaml" | fromYaml | keys | sortAlpha | toJson) }}
    quotes-json/token.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    quotes-nothing/Chart.yaml: |-
      {apiVersion: v2, name: quotes-nothing, version: 1.0.0}
    quotes-nothing/templates/fail.yaml: |-
      {{ $_ := .Files.Get "token.yaml" }}{{ fail "broken" }}
    quotes-nothing/token.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    range-with-a-word/Chart.yaml: null
    range-with-a-word/charts/part/Chart.yaml: null
    remote/Chart.yaml: |-
      {apiVersion: v2, name: remote, version: v1.0.0}
    remote/templates/a.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-{{ .Release.Revision }}
        annotations: { {{ if eq .Release.Name "numbered-hook" }}helm.sh/hook: pre-upgrade{{ end }} }
      data: {uid: "{{ uuidv4 }}"}
    revision-in-values/Chart.yaml: |-
      {apiVersion: v2, name: revision-in-values, version: 1.0.0}
    revision-in-values/given.yaml: |-
      port: '{{ mul .Release.Revision 1000 }}'
    revision-in-values/templates/a.yaml: "\
      apiVersion: v1\r\n\
      kind: ConfigMap\r\n\
      metadata: {name: port}\r\n\
      data: {port: '{{ tpl .Values.port . }}', numbers: '{{ .Values.z }} {{ .Values.b }}'}\r\n"
    revision-in-values/templates/empty.yaml: ''
    sluiceway.yaml: |
      stacks:
        - {path: pinned, tool: helm, options: {release: pinned, namespace: shop, chart: ./}}
        - {path: quotes-json, tool: helm, options: {release: quotes-json, namespace: shop, chart: ./}}
        - {path: quotes-nothing, tool: helm, options: {release: quotes-nothing, namespace: shop, chart: ./}}
        - {path: revision-in-values, tool: helm, options: {release: revision-in-values, namespace: shop, chart: ./, valuesFiles: [given.yaml]}, set: {z: 1000000, b: 2500000.5}}
        - {path: nested-package, tool: helm, options: {release: nested-package, namespace: shop, chart: ./}}
        - {path: ., name: numbered-hook, tool: helm, options: {release: numbered-hook, namespace: shop, chart: remote, version: 1.0.0, repository: "https://charts.test:8080"}}
        - {path: ., name: numbered-object, tool: helm, options: {release: numbered-object, namespace: shop, chart: published/remote, version: 1.0.0}}
    wrong-version/Chart.yaml: null
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm pull remote --repo=https://charts.test:8080 --version=1.0.0 --destination=<download>
    env: {HELM_REPOSITORY_CACHE: <download>/cache, HELM_REPOSITORY_CONFIG: <download>/repositories.yaml}
  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: "helm get all numbered-hook --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 2 {  }
      ---

  - run: helm show chart remote --version=1.0.0
    env: {TMPDIR: <tmp>}
    stdout: &show |+
      apiVersion: v2
      name: remote
      version: v1.0.0

  - run: helm template numbered-hook remote --namespace=shop --version=1.0.0 --is-upgrade --validate --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: remote/templates/a.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-1
        annotations: { helm.sh/hook: pre-upgrade }
      data: {uid: "<uid-1>"}
  - run: helm upgrade numbered-hook remote --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"numbered-hook","info":{"first_deployed":"","last_deployed":"<time-step-61>","deleted":"","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"remote","version":"v1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/a.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fQogIGFubm90YXRpb25zOiB7IHt7IGlmIGVxIC5SZWxlYXNlLk5hbWUgIm51bWJlcmVkLWhvb2siIH19aGVsbS5zaC9ob29rOiBwcmUtdXBncmFkZXt7IGVuZCB9fSB9CmRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifQo="}],"values":null,"schema":null,"files":null},"hooks":[{"name":"run-3","kind":"ConfigMap","path":"remote/templates/a.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: run-3\n  annotations: { helm.sh/hook: pre-upgrade }\ndata: {uid: \"<uid-2>\"}","events":["pre-upgrade"],"last_run":{"started_at":"","completed_at":"","phase":""}}],"version":3,"namespace":"shop"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-61>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","run-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.numbered-hook.v3"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.numbered-hook.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"numbered-hook","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-2>"}],"name":"sh.helm.release.v1.numbered-hook.v2","namespace":"shop","uid":"<uid-4>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all numbered-object --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---

  - run: helm show chart published/remote --version=1.0.0
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm template numbered-object published/remote --namespace=shop --version=1.0.0 --is-upgrade --validate --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: remote/templates/a.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-1
        annotations: {  }
      data: {uid: "<uid-5>"}
  - run: helm upgrade numbered-object published/remote --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"numbered-object","info":{"first_deployed":"","last_deployed":"<time-step-61>","deleted":"","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"remote","version":"v1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/a.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fQogIGFubm90YXRpb25zOiB7IHt7IGlmIGVxIC5SZWxlYXNlLk5hbWUgIm51bWJlcmVkLWhvb2siIH19aGVsbS5zaC9ob29rOiBwcmUtdXBncmFkZXt7IGVuZCB9fSB9CmRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifQo="}],"values":null,"schema":null,"files":null},"manifest":"---\n# Source: remote/templates/a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: run-2\n  annotations: {  }\ndata: {uid: \"<uid-6>\"}\n","version":2,"namespace":"shop"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-61>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","run-1"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.numbered-object.v2"],"object":{}}
      MANIFEST:

  - run: helm upgrade numbered-object published/remote --namespace=shop --version=1.0.0 --dry-run=server --reset-values --disable-openapi-validation --output=json
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"numbered-object","info":{"first_deployed":"","last_deployed":"<time-step-61>","deleted":"","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"remote","version":"v1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/a.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fQogIGFubm90YXRpb25zOiB7IHt7IGlmIGVxIC5SZWxlYXNlLk5hbWUgIm51bWJlcmVkLWhvb2siIH19aGVsbS5zaC9ob29rOiBwcmUtdXBncmFkZXt7IGVuZCB9fSB9CmRhdGE6IHt1aWQ6ICJ7eyB1dWlkdjQgfX0ifQo="}],"values":null,"schema":null,"files":null},"manifest":"---\n# Source: remote/templates/a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: run-2\n  annotations: {  }\ndata: {uid: \"<uid-7>\"}\n","version":2,"namespace":"shop"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-61>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","run-2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.numbered-object.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/nested-package
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all nested-package --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/nested-package
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: dropped-hook
  - run: helm template nested-package ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/nested-package
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: nested-package/templates/a.yaml
      # Not .Release.Revision
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings-1}
  - run: helm upgrade nested-package ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json
    in: <root>/nested-package
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"nested-package","info":{"first_deployed":"","last_deployed":"<time-step-61>","deleted":"","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"nested-package","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/a.yaml","data":"IyBOb3QgLlJlbGVhc2UuUmV2aXNpb24KYXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOiB7bmFtZTogc2V0dGluZ3MtMX0K"}],"values":null,"schema":null,"files":null},"manifest":"---\n# Source: nested-package/templates/a.yaml\n# Not .Release.Revision\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings-1}\n","version":2,"namespace":"shop"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/nested-package
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-61>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings-1"],"object":{}}
          {"name":["v1","ConfigMap","shop","dropped-hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.nested-package.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/pinned
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all pinned --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/pinned
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get-2 |
      Error: release: not found
  - run: helm show crds ./
    in: <root>/pinned
    env: {TMPDIR: <tmp>}
    stderr: &show-2 |
      walk.go:75: found symbolic link in path: ./Chart.lock resolves to <root>/pinned/Chart.lock. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/pinned/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./charts/other resolves to <root>/pinned/charts/other. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./charts/part-1.0.0 resolves to <root>/pinned/charts/part-1.0.0. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./charts/part-1.1.0 resolves to <root>/pinned/charts/part-1.1.0. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./charts/unlocked-1.1.0 resolves to <root>/pinned/charts/unlocked-1.1.0. Contents of linked file included and used
  - run: helm template pinned ./ --namespace=shop --validate --dry-run=server
    in: <root>/pinned
    env: {TMPDIR: <tmp>}
    stdout: "\n"
    stderr: *show-2
  - run: helm version --short
    in: <root>/quotes-json
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all quotes-json --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/quotes-json
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm template quotes-json ./ --namespace=shop --validate --dry-run=server
    in: <root>/quotes-json
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (quotes-json/templates/fail.yaml:1:3): ["sops","token"]

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/quotes-nothing
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all quotes-nothing --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/quotes-nothing
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm template quotes-nothing ./ --namespace=shop --validate --dry-run=server
    in: <root>/quotes-nothing
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (quotes-nothing/templates/fail.yaml:1:38): broken

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/revision-in-values
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all revision-in-values --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/revision-in-values
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template revision-in-values ./ --namespace=shop --is-upgrade --validate --dry-run=server --values=given.yaml --values=<tmp>/set.yaml
    in: <root>/revision-in-values
    env: {TMPDIR: <tmp>}
    stdout: "\
      ---\n\
      # Source: revision-in-values/templates/a.yaml\n\
      apiVersion: v1\r\n\
      kind: ConfigMap\r\n\
      metadata: {name: port}\r\n\
      data: {port: '1000', numbers: '1e+06 2.5000005e+06'}\n"
  - run: helm upgrade revision-in-values ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json --values=given.yaml --values=<tmp>/set.yaml
    in: <root>/revision-in-values
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"revision-in-values","info":{"first_deployed":"","last_deployed":"<time-step-61>","deleted":"","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"revision-in-values","version":"1.0.0","apiVersion":"v2"},"lock":null,"templates":[{"name":"templates/a.yaml","data":"YXBpVmVyc2lvbjogdjENCmtpbmQ6IENvbmZpZ01hcA0KbWV0YWRhdGE6IHtuYW1lOiBwb3J0fQ0KZGF0YToge3BvcnQ6ICd7eyB0cGwgLlZhbHVlcy5wb3J0IC4gfX0nLCBudW1iZXJzOiAne3sgLlZhbHVlcy56IH19IHt7IC5WYWx1ZXMuYiB9fSd9DQo="},{"name":"templates/empty.yaml","data":""}],"values":null,"schema":null,"files":[{"name":"given.yaml","data":"cG9ydDogJ3t7IG11bCAuUmVsZWFzZS5SZXZpc2lvbiAxMDAwIH19Jw=="}]},"config":{"b":2500000.5,"port":"{{ mul .Release.Revision 1000 }}","z":1000000},"manifest":"---\n# Source: revision-in-values/templates/a.yaml\napiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: port}\r\ndata: {port: '2000', numbers: '1e+06 2.5000005e+06'}\n","version":2,"namespace":"shop"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/revision-in-values
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-61>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","port"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.revision-in-values.v2"],"object":{}}
      MANIFEST:

- diff: encrypted-values
  files:
    quotes-nothing/values.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm diff version
    stdout: |
      3.15.11

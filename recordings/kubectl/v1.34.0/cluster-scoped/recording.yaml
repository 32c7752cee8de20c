format: 1
scenario: cluster-scoped
description: Objects without a namespace, one with a colon in its name.
repository: octo-org/shop
cluster: local
versions:
  kubectl: v1.34.0
  server: v1.34.4
steps:
- name: preview
  does: preview
  commands:
  - argv:
    - kubectl
    - version
    - --client
    - --output=json
    cwd: <root>
    env:
      KUBERC: 'off'
    exit: 0
    stdout: preview/1-version.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - -f
    - <set>
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: preview/2-diff.stdout
  - argv:
    - kubectl
    - get
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <set>
    - -f
    - <tmp>/key.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/3-get.stdout

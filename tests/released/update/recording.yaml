format: 1
scenario: update
description: Two objects of a deployed stack are changed in the code.
repository: octo-org/shop
cluster: local
versions:
  kubectl: v1.37.1
  server: v1.37.2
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
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/app
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: preview/2-diff.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <set>
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/3-get.stdout

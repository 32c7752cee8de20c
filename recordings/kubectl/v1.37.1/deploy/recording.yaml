format: 1
scenario: deploy
description: A stack is deployed for the first time, then an update of it, and is in sync.
repository: octo-org/shop
cluster: local
versions:
  kubectl: v1.37.1
  server: v1.37.2
steps:
- name: deploy
  does: deploy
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
    stdout: deploy/1-version.stdout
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
    stdout: deploy/2-diff.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <set>
    - -f
    - <tmp>/key.yaml
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/3-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/4-apply.stdout
- name: update
  does: deploy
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
    stdout: update/1-version.stdout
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
    stdout: update/2-diff.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <set>
    - -f
    - <tmp>/key.yaml
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: update/3-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: update/4-apply.stdout
- name: in-sync
  does: deploy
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
    stdout: in-sync/1-version.stdout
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
    exit: 0
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <set>
    - -f
    - <tmp>/key.yaml
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: in-sync/3-get.stdout

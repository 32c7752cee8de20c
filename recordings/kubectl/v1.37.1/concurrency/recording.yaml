format: 1
scenario: concurrency
description: 'With concurrency the set is asked about in parts, side by side, and its many roles are read as a list. The row
  is the same: also of one that was applied client-side and loses a label with its first server-side apply.'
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
    - --concurrency=8
    - -f
    - <tmp>/parts
    cwd: <root>/many
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: preview/2-diff.stdout
  - argv:
    - kubectl
    - get
    - Role.v1.rbac.authorization.k8s.io
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/3-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/alone.yaml
    - -f
    - <tmp>/key.yaml
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/4-get.stdout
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
    - --concurrency=8
    - -f
    - <tmp>/parts
    cwd: <root>/many
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: deploy/2-diff.stdout
  - argv:
    - kubectl
    - get
    - Role.v1.rbac.authorization.k8s.io
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/3-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/alone.yaml
    - -f
    - <tmp>/key.yaml
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/4-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/5-apply.stdout
- name: after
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
    stdout: after/1-version.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - --concurrency=8
    - -f
    - <tmp>/parts
    cwd: <root>/many
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
  - argv:
    - kubectl
    - get
    - Role.v1.rbac.authorization.k8s.io
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/3-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/alone.yaml
    - -f
    - <tmp>/key.yaml
    cwd: <root>/many
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/4-get.stdout

format: 1
scenario: single-file
description: 'A stack is one file, and the kustomization beside it is not read. Then the file goes, and its directory with
  it: with allowEmpty, what the stack had is deleted.'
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
    - get
    - configmap
    - sluiceway-6e1cc0511dbd927a
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/extra
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/extra
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: deploy/3-diff.stdout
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
    cwd: <root>/extra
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
    cwd: <root>/extra
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/5-apply.stdout
- name: gone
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
    stdout: gone/1-version.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-6e1cc0511dbd927a
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/2-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <prune>
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/3-get.stdout
  - argv:
    - kubectl
    - get
    - configmaps
    - --namespace=shop
    - --selector=app.kubernetes.io/managed-by=sluiceway
    - --output=json
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/4-get.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: gone/5-diff.stdout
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
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/6-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/7-apply.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <prune>
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/8-get.stdout
  - argv:
    - kubectl
    - get
    - configmaps
    - --namespace=shop
    - --selector=app.kubernetes.io/managed-by=sluiceway
    - --output=json
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/9-get.stdout
  - argv:
    - kubectl
    - delete
    - --namespace=shop
    - --ignore-not-found
    - -f
    - <prune>
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/10-delete.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <prune>
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
  - argv:
    - kubectl
    - get
    - configmaps
    - --namespace=shop
    - --selector=app.kubernetes.io/managed-by=sluiceway
    - --output=json
    cwd: <root>
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: gone/12-get.stdout

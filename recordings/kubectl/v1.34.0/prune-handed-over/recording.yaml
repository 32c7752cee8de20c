format: 1
scenario: prune-handed-over
description: An object moves from one stack to another. The one it left does not delete it.
repository: octo-org/shop
cluster: local
versions:
  kubectl: v1.34.0
  server: v1.34.4
steps:
- name: before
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
    stdout: before/1-version.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-ce35b6d30de45ca1
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: before/2-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <prune>
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: before/3-get.stdout
  - argv:
    - kubectl
    - get
    - configmaps
    - --namespace=shop
    - --selector=app.kubernetes.io/managed-by=sluiceway
    - --output=json
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: before/4-get.stdout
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
    stdout: before/6-get.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-e9011af70aae93f2
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/extra
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: before/7-get.stdout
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
    stdout: before/8-diff.stdout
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
    stdout: before/9-get.stdout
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
    - get
    - configmap
    - sluiceway-ce35b6d30de45ca1
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/2-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <prune>
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/3-get.stdout
  - argv:
    - kubectl
    - get
    - configmaps
    - --namespace=shop
    - --selector=app.kubernetes.io/managed-by=sluiceway
    - --output=json
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/4-get.stdout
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
    stdout: after/6-get.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-e9011af70aae93f2
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/extra
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/7-get.stdout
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
    cwd: <root>/extra
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/9-get.stdout

format: 1
scenario: prune
description: An object is taken out of the code of a stack that prunes. The row shows the delete, the deploy makes it.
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
    stdout: preview/2-get.stdout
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
    stdout: preview/3-get.stdout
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
    stdout: preview/4-get.stdout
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
    stdout: preview/5-diff.stdout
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
    stdout: preview/6-get.stdout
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
    - sluiceway-ce35b6d30de45ca1
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/2-get.stdout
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
    stdout: deploy/3-get.stdout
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
    stdout: deploy/4-get.stdout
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
    stdout: deploy/5-diff.stdout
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
    stdout: deploy/6-get.stdout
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
    stdout: deploy/7-apply.stdout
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
    stdout: deploy/8-get.stdout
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
    stdout: deploy/9-get.stdout
  - argv:
    - kubectl
    - delete
    - --namespace=shop
    - --ignore-not-found
    - -f
    - <prune>
    cwd: <root>/app
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/10-delete.stdout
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
    stdout: deploy/12-get.stdout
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
    stdout: after/4-diff.stdout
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
    stdout: after/5-get.stdout

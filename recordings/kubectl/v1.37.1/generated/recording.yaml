format: 1
scenario: generated
description: A generated ConfigMap gets a successor. It stays while the stack is in sync, and goes with the next change.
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
    - kustomize
    - .
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/2-kustomize.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-05fb0fb939e3fb93
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/tools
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
    - <prune>
    cwd: <root>/tools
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
    cwd: <root>/tools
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
    - -f
    - <tmp>/key.yaml
    cwd: <root>/tools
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
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/7-apply.stdout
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
    - kustomize
    - .
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/2-kustomize.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-05fb0fb939e3fb93
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/tools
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
    - <prune>
    cwd: <root>/tools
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
    cwd: <root>/tools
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
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-get.stdout
- name: later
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
    stdout: later/1-version.stdout
  - argv:
    - kubectl
    - kustomize
    - .
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: later/2-kustomize.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - sluiceway-05fb0fb939e3fb93
    - --namespace=shop
    - --ignore-not-found
    - --output=json
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: later/3-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <prune>
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: later/4-get.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/tools
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: later/5-diff.stdout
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
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: later/6-get.stdout
  - argv:
    - kubectl
    - get
    - pods
    - --namespace=shop
    - --field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed
    - --output=json
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: later/7-get.stdout
  - argv:
    - kubectl
    - get
    - configmaps
    - --namespace=shop
    - --selector=app.kubernetes.io/managed-by=sluiceway
    - --output=json
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: later/8-get.stdout

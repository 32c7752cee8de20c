format: 1
scenario: written-namespace
description: The manifests write their namespace, and the stack has no namespace option.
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
    - diff
    - --server-side
    - -f
    - <set>
    cwd: <root>/tools
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: preview/3-diff.stdout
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
    cwd: <root>/tools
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
    - diff
    - --server-side
    - -f
    - <set>
    cwd: <root>/tools
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: deploy/3-diff.stdout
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
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/4-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - -f
    - <set>
    cwd: <root>/tools
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/5-apply.stdout

format: 1
scenario: kustomize-update
description: A deployed kustomization gets another image tag.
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
    - --namespace=shop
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
    stdout: preview/4-get.stdout

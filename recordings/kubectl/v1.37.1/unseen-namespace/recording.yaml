format: 1
scenario: unseen-namespace
description: A Namespace and what goes into it in one new stack, which goes out in two applies.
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
    - -f
    - <set>
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 2
    stderr: preview/2-diff.stderr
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
  - argv:
    - kubectl
    - create
    - --dry-run=client
    - --validate=false
    - --output=json
    - -f
    - <tmp>/alone.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/4-create.stdout
  - argv:
    - kubectl
    - get
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/alone.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
  - argv:
    - kubectl
    - apply
    - --server-side
    - --dry-run=server
    - --force-conflicts
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stderr: preview/6-apply.stderr
  - argv:
    - kubectl
    - diff
    - --server-side
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: preview/7-diff.stdout
  - argv:
    - kubectl
    - get
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/part.yaml
    - -f
    - <tmp>/key.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/8-get.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - kube-root-ca.crt
    - --namespace=default
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/9-get.stdout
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
    - -f
    - <set>
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 2
    stderr: deploy/2-diff.stderr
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
  - argv:
    - kubectl
    - create
    - --dry-run=client
    - --validate=false
    - --output=json
    - -f
    - <tmp>/alone.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/4-create.stdout
  - argv:
    - kubectl
    - get
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/alone.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
  - argv:
    - kubectl
    - apply
    - --server-side
    - --dry-run=server
    - --force-conflicts
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stderr: deploy/6-apply.stderr
  - argv:
    - kubectl
    - diff
    - --server-side
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: deploy/7-diff.stdout
  - argv:
    - kubectl
    - get
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    - -f
    - <tmp>/part.yaml
    - -f
    - <tmp>/key.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/8-get.stdout
  - argv:
    - kubectl
    - get
    - configmap
    - kube-root-ca.crt
    - --namespace=default
    - --ignore-not-found
    - --show-managed-fields
    - --output=json
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/9-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/10-apply.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: deploy/11-diff.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/12-apply.stdout

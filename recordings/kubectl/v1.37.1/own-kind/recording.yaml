format: 1
scenario: own-kind
description: A set defines a kind and has an object of it. Then the definition gets a field, which the object uses.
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
    - --namespace=shop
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
    exit: 1
    stdout: deploy/3-get.stdout
    stderr: deploy/3-get.stderr
  - argv:
    - kubectl
    - create
    - --dry-run=client
    - --validate=false
    - --namespace=shop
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
    - --namespace=shop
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
    - get
    - --namespace=shop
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
    stdout: deploy/6-get.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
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
    - --namespace=shop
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
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/9-apply.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: deploy/10-diff.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/11-apply.stdout
- name: upgrade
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
    stdout: upgrade/1-version.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <set>
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 2
    stderr: upgrade/2-diff.stderr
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
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: upgrade/3-get.stdout
  - argv:
    - kubectl
    - create
    - --dry-run=client
    - --validate=false
    - --namespace=shop
    - --output=json
    - -f
    - <tmp>/alone.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: upgrade/4-create.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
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
    stdout: upgrade/5-get.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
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
    stdout: upgrade/6-get.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: upgrade/7-diff.stdout
  - argv:
    - kubectl
    - get
    - --namespace=shop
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
    stdout: upgrade/8-get.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: upgrade/9-apply.stdout
  - argv:
    - kubectl
    - diff
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBECTL_EXTERNAL_DIFF: diff -N -U1000000
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 1
    stdout: upgrade/10-diff.stdout
  - argv:
    - kubectl
    - apply
    - --server-side
    - --namespace=shop
    - -f
    - <tmp>/part.yaml
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: upgrade/11-apply.stdout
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
    - -f
    - <set>
    cwd: <root>/platform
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
    cwd: <root>/platform
    env:
      KUBERC: 'off'
      TMPDIR: <tmp>
    exit: 0
    stdout: after/3-get.stdout

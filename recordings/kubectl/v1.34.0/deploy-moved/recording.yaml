format: 1
scenario: deploy-moved
description: The code changes after someone approved what the row showed. Nothing is deployed.
repository: octo-org/shop
cluster: local
versions:
  kubectl: v1.34.0
  server: v1.34.4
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

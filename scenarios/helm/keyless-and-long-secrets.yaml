description: >-
  An account without the cluster's key previews rows that show values. The hash leaves the values out if one of them has
  a secret, and an account with the key deploys that approval. A chart fails with secrets that are too long for the
  masker's index. The word `hide` must reach no row or log.
example: helm-basic
repository: octo-org/shop
showValues: [metadata.annotations.listed]
showEnvironment: true
stacks:
  - path: masked
    tool: helm
    options: {release: masked, namespace: shop, chart: ./}
    set: {password: {env: PASSWORD, secret: true}}
  - {path: unmasked, tool: helm, options: {release: unmasked, namespace: shop, chart: ./}}
  - {path: unreadable, tool: helm, options: {release: unreadable, namespace: shop, chart: ./}}
  - {path: secrets, tool: helm, options: {release: secrets, namespace: shop, chart: ./}}
  - {path: telling, tool: helm, options: {release: telling, namespace: shop, chart: ./}}
steps:
  - write: account.yaml
    text: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: no-key}
      rules:
        - {apiGroups: [""], resources: [secrets], verbs: [get, list]}
        - {apiGroups: [""], resources: [serviceaccounts], verbs: [get, create]}
        - {apiGroups: [""], resources: [serviceaccounts], resourceNames: [plain, loses-a-string, drifts], verbs: [patch]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: no-key}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-key}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: no-key}]
  - outside: [kubectl, apply, --namespace=shop, -f, account.yaml]

  # Only one of the two changes shows a secret.
  - {write: masked/Chart.yaml, text: '{apiVersion: v2, name: masked, version: 1.0.0}'}
  - write: masked/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: with-secret, annotations: {listed: first}}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: without-secret, annotations: {listed: old}}
  - outside: [helm, install, masked, ./masked, --namespace=shop]
  - {edit: masked/templates/objects.yaml, old: first, new: 'with-{{ .Values.password }}'}
  - {edit: masked/templates/objects.yaml, old: old, new: new}

  # The hash keeps this stack's values.
  - {write: unmasked/Chart.yaml, text: '{apiVersion: v2, name: unmasked, version: 1.0.0}'}
  - write: unmasked/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: plain, annotations: {listed: old}}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: drifts, labels: {by: code}}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: loses-a-string, annotations: {kept: a, removed: hide-removed}}
  - outside: [helm, install, unmasked, ./unmasked, --namespace=shop]
  - {edit: unmasked/templates/objects.yaml, old: old, new: new}
  - {edit: unmasked/templates/objects.yaml, old: ', removed: hide-removed', new: ''}

  # The account can read neither the key nor the uid of the object that is deleted.
  - {write: unreadable/Chart.yaml, text: '{apiVersion: v2, name: unreadable, version: 1.0.0}'}
  - {write: unreadable/templates/kept.yaml, text: '{apiVersion: v1, kind: ServiceAccount, metadata: {name: kept}}'}
  - {write: unreadable/templates/deleted.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: deleted}}'}
  - outside: [helm, install, unreadable, ./unreadable, --namespace=shop]
  - remove: unreadable/templates/deleted.yaml

  # This chart has the secrets that the next one prints.
  - {write: secrets/Chart.yaml, text: '{apiVersion: v2, name: secrets, version: 1.0.0}'}
  - write: secrets/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: front-store}
      stringData: {long: {{ repeat 4097 "c" }}, next-line: "hide\xE9\Nit"}
  - write: secrets/values.yaml
    text: |
      word: front
      endsWithAName: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-in-front-store

  - {write: telling/Chart.yaml, text: '{apiVersion: v2, name: telling, version: 1.0.0}'}
  - write: telling/templates/fail.yaml
    text: |
      {{- $long := repeat 4097 "c" }}
      {{- fail (join "\n" (list ""
        (print $long " at the start of a line")
        (print "overlaps itself, so the 4096 characters after the first match go " $long "c" (repeat 4100 "."))
        (print "overlaps itself at the end of a line " $long "c")
        (print "ends with an object's name " (repeat 4090 "x") "-in-front-store stays")
        "every spelling that may be a secret: front ZnJvbnQ= hide-password aGlkZS1wYXNzd29yZA=="
        "YAML in ASCII: hide\\xE9\\Nit stays"
      )) }}
  - outside: [kubectl, delete, serviceaccount, drifts, --namespace=shop]
  - preview: recorded
    environment: &job {HELM_KUBEASUSER: no-key, PASSWORD: hide-password}
  # The account may not patch this stack's objects. The row of a check that fails must get no hash.
  - {drift: recorded, name: may-not-patch, stack: masked, environment: *job}
  - {drift: recorded, stack: unmasked, environment: {HELM_KUBEASUSER: no-key}}
  # HOME names the kubeconfig for the digest of the cluster.
  - deploy: recorded
    stack: masked
    hash: "baeccc3ba96ad851"  # of the preview
    environment: {PASSWORD: hide-password, HOME: home}
  # A take shows no values, so a hash that includes one can't be approved.
  - {edit: unmasked/templates/objects.yaml, old: 'listed: new', new: 'listed: old'}
  - deploy: recorded
    name: repair
    stack: unmasked
    repair_drift: true
    hash: "fec54e5751d0994a"  # of a drift check by the account no-key, with the user's key
    environment: {SLUICEWAY_SEAL_KEY: CANARY-credentials-0123456789abcdefghij}

description: >-
  One row is previewed with a key of the user's, and by accounts that may not get a Secret, a deleted object or the
  cluster's key. A hash without any key still deploys. After a failed revision the approval covers the whole release.
example: helm-basic
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - path: cases
    tool: helm
    options: {release: cases, namespace: shop, chart: ./}
steps:
  - write: cases/Chart.yaml
    text: "{apiVersion: v2, name: cases, version: 1.0.0}"
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {level: info}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-old}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: dropped}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - write: accounts.yaml
    text: |
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: no-secret}
      rules:
        - {apiGroups: [""], resources: [secrets], verbs: [list]}
        - {apiGroups: [""], resources: [configmaps, serviceaccounts], verbs: [get]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: no-secret}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-secret}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: no-secret}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: no-deleted-object}
      rules:
        - {apiGroups: [""], resources: [secrets, configmaps], verbs: [get, list]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: no-deleted-object}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-deleted-object}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: no-deleted-object}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: no-key}
      rules:
        - {apiGroups: [""], resources: [secrets, serviceaccounts], verbs: [get, list]}
        - {apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: no-key}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: no-key}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: no-key}]
  - outside: [kubectl, apply, --namespace=shop, -f, accounts.yaml]
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {level: debug}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-new}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: probe, annotations: {helm.sh/hook: test}}
  - preview: recorded
    name: own-key
    environment: {SLUICEWAY_SEAL_KEY: CANARY-credentials-0123456789abcdefghij}
  - preview: recorded
    name: no-secret
    environment: {HELM_KUBEASUSER: no-secret}
  - preview: recorded
    name: no-deleted-object
    environment: {HELM_KUBEASUSER: no-deleted-object}
  - preview: recorded
    name: no-key
    environment: {HELM_KUBEASUSER: no-key}
  - deploy: recorded
    name: approved-without-a-key
    hash: "2e0fb3b656d847dd"  # of the step no-key
  # A revision that adds an object and a key, and then fails on a name that the cluster refuses.
  - write: failing/Chart.yaml
    text: "{apiVersion: v2, name: cases, version: 1.0.0}"
  - write: failing/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {level: debug, left: over}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-new, left: CANARY-credentials-left}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-over}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: Refused}
  - outside: [helm, upgrade, cases, ./failing, --namespace=shop]
    may_fail: true
  - preview: recorded
    name: failed-revision

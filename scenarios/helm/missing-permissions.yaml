description: >-
  The account lacks a permission that each release is named after. The row says what it can't tell, and a deploy
  says what it could not do or check.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
namespaces: [shop, other]
stacks:
  - {path: cases, name: no-delete, tool: helm, options: {release: no-delete, namespace: shop, chart: ./, wait: false}}
  - {path: cases, name: no-get-of-a-hook, tool: helm, options: {release: no-get-of-a-hook, namespace: shop, chart: ./}}
  - {path: cases, name: no-get-of-a-job, tool: helm, options: {release: no-get-of-a-job, namespace: shop, chart: ./}}
  - {path: cases, name: no-lookup, tool: helm, options: {release: no-lookup, namespace: shop, chart: ./}}
  - {path: cases, name: no-get-of-ignored-fields, tool: helm, options: {release: no-get-of-ignored-fields, namespace: shop, chart: ./, ignoreDifferences: [{kind: ServiceAccount, paths: [metadata.labels]}]}}
  - {path: cases, name: no-list-of-jobs, tool: helm, options: {release: no-list-of-jobs, namespace: other, chart: ./, waitForJobs: true}}
  - {path: cases, name: no-update-of-the-release, tool: helm, options: {release: no-update-of-the-release, namespace: other, chart: ./, wait: false}}
  - {path: cases, name: no-get-of-the-namespace, tool: helm, options: {release: no-get-of-the-namespace, namespace: missing, chart: ./}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRole
          metadata: {name: everywhere}
          rules:
            - {apiGroups: [""], resources: [secrets], verbs: [get, list, create]}
            - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, patch]}
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: {name: everywhere}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: everywhere}
          subjects: &deployer [{apiGroup: rbac.authorization.k8s.io, kind: User, name: deployer}]
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: deployer, namespace: shop}, rules: [{apiGroups: [""], resources: [secrets], verbs: [update]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: deployer, namespace: other}, rules: [{apiGroups: [batch], resources: [jobs], verbs: [get]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: deployer, namespace: shop}, roleRef: &role {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}, subjects: *deployer}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: deployer, namespace: other}, roleRef: *role, subjects: *deployer}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: undeletable, namespace: shop}}
        - {apiVersion: v1, kind: ServiceAccount, metadata: {name: unreadable, namespace: shop}}
        - apiVersion: batch/v1
          kind: Job
          metadata: {name: failed, namespace: other}
          spec: {activeDeadlineSeconds: 1, template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: "work:1"}]}}}
  - outside: [kubectl, create, -f, live.yaml]
  - outside: [kubectl, wait, --for=condition=Failed, job/failed, --namespace=other]
  - write: cases/revisions.yaml
    text: |
      no-delete: {1: {objects: [{name: undeletable}, {kind: ServiceAccount, name: unreadable}]}}
      no-get-of-a-hook: {1: {}}
      no-get-of-a-job: {1: {objects: [{kind: Job, name: migrate}]}}
      no-get-of-ignored-fields: {1: {}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - {write: cases/revisions.yaml, text: "no-list-of-jobs: {1: {objects: [{kind: Job, name: failed}]}}"}
  - outside: [helm, install, history, ./cases, --namespace=other]
  - remove: cases/revisions.yaml
  - remove: live.yaml
  - write: cases/objects.yaml
    text: |
      no-delete: [{name: new}]
      no-get-of-a-hook: [{name: readable, hook: pre-upgrade}, {kind: ServiceAccount, name: hook, hook: pre-upgrade}]
      no-get-of-a-job: [{kind: Job, name: migrate}]
      no-get-of-ignored-fields: [{kind: ServiceAccount, name: labelled}]
      no-list-of-jobs: [{kind: Job, name: failed}]
      no-update-of-the-release: [{name: settings}]
      no-get-of-the-namespace: [{name: settings}]
  - write: cases/templates/lookup.yaml
    text: |
      {{- if eq .Release.Name "no-lookup" }}{{ lookup "v1" "Pod" "shop" "web" }}{{ end }}
  - deploy: recorded
    user: deployer
  # The chart drops the binding that lets the account read its release. One deploy then succeeds, and one fails.
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: cases, tool: helm, options: {release: locks-itself-out, namespace: shop, chart: ./, wait: false}}
  - write: cases/objects.yaml
    text: |
      locks-itself-out:
        - {name: settings}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: reader, rules: [{apiGroups: [""], resources: [secrets], verbs: [list]}]}
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: Role
          name: writer
          rules: [{apiGroups: ["", rbac.authorization.k8s.io], resources: [secrets, configmaps, roles, rolebindings], verbs: [get, create, update, patch, delete, bind, escalate]}]
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          name: writer
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: writer}
          subjects: &operator [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
        - only: install
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          name: reader
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
          subjects: *operator
  - outside: [helm, install, locks-itself-out, ./cases, --namespace=shop]
  - deploy: recorded
    name: locks-itself-out
    user: operator
  - outside: [helm, rollback, locks-itself-out, "1", --namespace=shop]
  - {edit: cases/objects.yaml, old: "- {name: settings}", new: "- {name: settings}\n  - {name: Refused, hook: post-upgrade}"}
  - deploy: recorded
    name: locks-itself-out-and-fails
    user: operator

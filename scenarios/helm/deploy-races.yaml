description: >-
  Deploys that others disturb without changing what was approved, or that meet random names, leftovers of hooks and kinds
  that the account can't read. Each release and object is named after its case.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
values: true
stacks:
  - {path: cases, name: disturbed, tool: helm, options: {release: disturbed, namespace: shop, chart: ./}}
steps:
  - write: cases/objects.yaml
    text: |
      {{- define "job" }}template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: work}]}}{{ end }}
      setup:
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: widgets.example.com
          spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: deployer, rules: [{apiGroups: [""], resources: [secrets, configmaps], verbs: ["*"]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, name: deployer, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: deployer}]}
      disturbed:
        - {name: recreated-before}
        - {only: install, name: recreated-after}
        - {only: install, name: dropped-hook, hook: pre-install}
        - {only: upgrade, name: test, hook: test}
      uninstalled-meanwhile: [{only: upgrade, name: never-created}]
      hook-fails: [{only: upgrade, kind: Job, name: fails, hook: pre-upgrade, spec: {activeDeadlineSeconds: 1, {{ template "job" }} }}]
      # Helm 4 applies a hook over what an earlier run left. Helm 3 would fail on it.
      leftovers:
        - {only: upgrade, name: new}
        - {name: edited-leftover, hook: "pre-install,pre-upgrade", deletePolicy: hook-failed, data: {a: one}}
        - {kind: Job, name: finished, hook: "pre-install,pre-upgrade", deletePolicy: hook-failed, spec: {completions: 0, {{ template "job" }} }}
      unreadable-kind: [{kind: Widget, name: unreadable}, {only: upgrade, name: added}]
  - outside: [helm, install, setup, ./cases, --namespace=shop]
  - outside: [helm, install, disturbed, ./cases, --namespace=shop]
  - outside: [helm, install, uninstalled-meanwhile, ./cases, --namespace=shop]
  - outside: [helm, install, hook-fails, ./cases, --namespace=shop]
  - outside: [helm, install, leftovers, ./cases, --namespace=shop]
  - outside: [helm, install, unreadable-kind, ./cases, --namespace=shop]
  - outside: [kubectl, patch, configmap/edited-leftover, --namespace=shop, --field-manager=helm, '--patch={"data": null, "metadata": {"labels": {"a": "b"}}}']
  - write: again.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: recreated-before}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped-hook}}
  # The deploy's own revision is 2, so revision 3 is that of the next deploy.
  - {write: cases/revisions.yaml, text: "disturbed: {3: {status: pending-upgrade}}"}
  - deploy: recorded
    name: disturbed
    stack: "cases:disturbed"
    meanwhile:
      - {outside: [kubectl, replace, --force, --namespace=shop, -f, again.yaml], after: sluiceway-live, before: helm template}
      - {outside: [kubectl, create, configmap, recreated-after, --namespace=shop], after: helm upgrade}
      - outside: [helm, install, history, ./cases, --namespace=shop]
        before: helm history
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: cases, name: uninstalled-meanwhile, tool: helm, options: {release: uninstalled-meanwhile, namespace: shop, chart: ./}}
        - {path: cases, name: hook-fails, tool: helm, options: {release: hook-fails, namespace: shop, chart: ./, rollback: false}}
        - {path: cases, name: leftovers, tool: helm, options: {release: leftovers, namespace: shop, chart: ./}}
        - {path: cases, name: unreadable-kind, tool: helm, options: {release: unreadable-kind, namespace: shop, chart: ./, rollback: false}}
  - deploy: recorded
    name: uninstalled-meanwhile
    stack: "cases:uninstalled-meanwhile"
    meanwhile:
      - {outside: [helm, uninstall, uninstalled-meanwhile, --namespace=shop, --keep-history], after: sluiceway-live, before: helm template}
  - {deploy: recorded, name: hook-fails, stack: "cases:hook-fails"}
  - {deploy: recorded, name: leftovers, stack: "cases:leftovers"}
  # A wait that the user asks for needs the permission. Without the flag helm starts, and fails on the same permission.
  - {deploy: recorded, name: unreadable-kind-with-wait, stack: "cases:unreadable-kind", user: deployer, wait: true}
  - {deploy: recorded, name: unreadable-kind, stack: "cases:unreadable-kind", user: deployer}

description: >-
  Destroys that delete a definition, a namespace or an owner, or that an account may not do. A stale hash is refused.
example: helm-cases
repository: octo-org/shop
stacks:
  - {path: cases, name: whole, tool: helm, destroy: true, options: {release: whole, namespace: shop, chart: ./}}
  - {path: cases, name: claims, tool: helm, destroy: true, options: {release: claims, namespace: shop, chart: ./}}
  - {path: cases, name: living, tool: helm, options: {release: living, namespace: shop, chart: ./}}
  - {path: cases, name: renamed, tool: helm, options: {release: claims, namespace: shop, chart: ./}}
steps:
  - {write: cases/Chart.yaml, text: "{apiVersion: v2, name: cases, version: 1.0.0, dependencies: [{name: part, version: 1.0.0}]}"}
  - {write: cases/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - write: cases/objects.yaml
    text: |
      whole:
        - {name: owner}
        - {name: passing, hook: "post-install,pre-delete", deletePolicy: before-hook-creation}
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: widgets.example.com
          spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
        - {kind: Widget, name: kept, only: upgrade, metadata: {annotations: &keep {helm.sh/resource-policy: keep}}}
        - {name: owned, only: upgrade, metadata: {annotations: *keep, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "{{ lookup "v1" "ConfigMap" "shop" "owner" | dig "metadata" "uid" "" }}"}]}}
      claims:
        - kind: StatefulSet
          name: db
          spec:
            replicas: 0
            volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
            selector: {matchLabels: {app: db}}
            template: {metadata: {labels: {app: db}}, spec: {containers: [{name: web, image: "web:1"}]}}
      account:
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: limited, rules: [{apiGroups: ["", apps, rbac.authorization.k8s.io], resources: ["*"], verbs: [get]}, {apiGroups: [""], resources: [secrets], verbs: [list, update]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, name: limited, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: limited}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: limited}]}
      living: [{kind: Widget, name: needed}]
  - outside: [helm, install, whole, ./cases, --namespace=shop]
  - outside: [helm, upgrade, whole, ./cases, --namespace=shop]
  - outside: [helm, install, claims, ./cases, --namespace=shop]
  - outside: [helm, install, account, ./cases, --namespace=shop]
  - {preview: recorded, name: kind-in-use, stack: "cases:whole"}
  - {preview: recorded, name: same-release, stack: "cases:claims"}
  - {preview: recorded, name: unlisted-claims, stack: "cases:claims", user: limited}
  - {write: cases/objects.yaml, text: "{}"}
  - {preview: recorded, name: unreadable, stack: "cases:whole", user: limited}
  - {deploy: recorded, name: stale-hash, stack: "cases:whole", hash: 0123456789abcdef}
  - {deploy: recorded, name: whole, stack: "cases:whole"}

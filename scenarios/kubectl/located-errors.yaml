description: >-
  One object of each stack is refused, and others resemble it. The reason names the line of the right
  one, or no line if two would fit.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: stale-version.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: same-name.yaml, tool: kubectl, options: {namespace: full}}
  - {path: longer-kind.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: two-by-kind.yaml, tool: kubectl}
  - {path: two-by-resource.yaml, tool: kubectl}
  - {path: odd-kind.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: odd-version.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: odd-namespace.yaml, tool: kubectl}
  - {path: odd-name.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: denied-odd-name.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: inventory-over-quota.yaml, tool: kubectl, options: {namespace: full, prune: true}}
  - {path: invalid-secret.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: job-is-invalid.yaml, tool: kubectl, options: {namespace: shop, replace: [Job]}}
  - {path: ignores-unknown-kind.yaml, tool: kubectl, options: {namespace: shop, replace: [Job], ignoreDifferences: [{kind: Gear, paths: [spec]}]}}
  - {path: kept-by-stack-and-helm.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: not-an-object.yaml, tool: kubectl}
  - {path: item-without-version.yaml, tool: kubectl}
namespaces: [shop, full]
steps:
  - write: setup.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: exported, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fixed, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ResourceQuota, metadata: {name: full, namespace: full}, spec: {hard: {configmaps: 1, count/networkpolicies.networking.k8s.io: 0}}}
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: networkpolicies.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: NetworkPolicy, plural: networkpolicies}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - {apiVersion: v1, kind: Secret, metadata: {name: tls, namespace: shop}, type: kubernetes.io/tls, data: {tls.crt: YQ==, tls.key: YQ==}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: a, namespace: shop}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: deny}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: deny}}
            resourceRules: [{apiGroups: ['*'], apiVersions: [v1], operations: [CREATE], resources: [roles, rolebindings, configmaps]}]
          validations: [{expression: 'false'}]
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: deny}, spec: {policyName: deny, validationActions: [Deny]}}
  - write: kept-by-stack-and-helm.yaml
    text: |
      {apiVersion: v1, kind: Service, metadata: {name: shared}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
  - outside: [kubectl, create, -nshop, --validate=false, --field-manager=helm, -f, kept-by-stack-and-helm.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, kept-by-stack-and-helm.yaml]
  - {edit: kept-by-stack-and-helm.yaml, old: "80", new: "81"}
  - remove: setup.yaml
  - write: stale-version.yaml
    text: |
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: exported}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: exported, resourceVersion: '1'}, data: {a: b}}
  # The errors of a quota and of a policy name a resource instead of a kind.
  - write: same-name.yaml
    text: |
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}}
      ---
      {apiVersion: example.com/v1, kind: NetworkPolicy, metadata: {name: a}}
  - write: longer-kind.yaml
    text: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a}}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: other}, roleRef: {kind: Role, name: a}}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a, labels: {policy: deny}}, roleRef: {kind: Role, name: a}}
  - write: two-by-kind.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fixed, namespace: default}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fixed, namespace: shop}, data: {not a key: b}}
  - write: two-by-resource.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: default}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop, labels: {policy: deny}}}
  - write: odd-kind.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
      ---
      {apiVersion: v1, kind: Config Map, metadata: {name: a}}
  - write: odd-version.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
      ---
      {apiVersion: v 1, kind: ConfigMap, metadata: {name: b}}
  - write: odd-namespace.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop floor}}
  - write: odd-name.yaml
    text: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a role may}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a map may not}}
  # The error has no name that is safe to show, so a dry run finds the object.
  - write: denied-odd-name.yaml
    text: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: is accepted}}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: is denied, labels: {policy: deny}}}
  - {write: inventory-over-quota.yaml, text: "{apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}\n"}
  - {write: invalid-secret.yaml, text: "{apiVersion: v1, kind: Secret, metadata: {name: tls}, type: kubernetes.io/tls, data: {tls.crt: YQ==}}\n"}
  - write: job-is-invalid.yaml
    text: |
      {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {suspend: true, backoffLimit: -1, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
  - {write: ignores-unknown-kind.yaml, text: "{apiVersion: example.com/v1, kind: Gear, metadata: {name: a}}\n"}
  - {write: not-an-object.yaml, text: "[a list]\n"}
  - {write: item-without-version.yaml, text: "{apiVersion: v1, kind: ConfigMapList, items: [{kind: ConfigMap, metadata: {name: a}}]}\n"}
  - preview: recorded
  - {diff: recorded, stack: denied-odd-name.yaml}

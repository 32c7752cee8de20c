description: >-
  In a scan, a small stack takes its live objects from a list only if its diff confirms the list. Stacks are previewed in
  the order of their ids. The fifth fetches a list, and after that each stack has earned another.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: a-only-a-namespace.yaml, tool: kubectl, options: {namespace: shop}, autoDeploy: [{op: create, type: "*"}]}
  - {path: b-job-deletes-itself.yaml, tool: kubectl, options: {namespace: shop}, autoDeploy: [{op: create, type: "*"}]}
  - {path: c-in-sync.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: d-names-its-namespace.yaml, tool: kubectl}
  - {path: e-refused.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: f-in-sync.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: g-written.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: h-deleted.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: i-being-deleted.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: j-list-denied.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: k-empty.yaml, tool: kubectl, options: {allowEmpty: true}, autoDeploy: [{op: update}]}
  - {path: l-eight-with-unknown-kind.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: m-eight-unreadable.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: n-key-of-first-namespace.yaml, tool: kubectl, options: {concurrency: 2}}
steps:
  - write: setup.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: refused, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: written, labels: {a: old}}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deleted, labels: {a: b}}}
      - {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: held, finalizers: [example.com/hold]}, addressType: IPv4}
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: ann}
        rules:
          - {apiGroups: ['*'], resources: [namespaces, configmaps, serviceaccounts, jobs, storageclasses], verbs: [get, create, patch]}
          - {apiGroups: ['*'], resources: [limitranges, roles, networkpolicies, endpointslices], verbs: [get, list, create, patch]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ann}, roleRef: {kind: ClusterRole, name: ann}, subjects: [{kind: User, name: ann}]}
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup.yaml]
  - outside: [kubectl, delete, endpointslice/held, -nshop, --wait=false]
  - remove: setup.yaml
  # Stacks share a Namespace, so this is still a first deploy.
  - write: a-only-a-namespace.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: new}}
  - write: b-job-deletes-itself.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
  - {write: c-in-sync.yaml, text: &small "{apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}\n"}
  - {write: d-names-its-namespace.yaml, text: "{apiVersion: v1, kind: ServiceAccount, metadata: {name: small, namespace: shop, labels: {a: b}}}\n"}
  - {write: e-refused.yaml, text: "{apiVersion: v1, kind: LimitRange, metadata: {name: refused, labels: {a: not valid}}}\n"}
  - {write: f-in-sync.yaml, text: *small}
  - {write: g-written.yaml, text: "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: written, labels: {a: new}}}\n"}
  - {write: h-deleted.yaml, text: "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deleted, labels: {a: b}}}\n"}
  - {write: i-being-deleted.yaml, text: "{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: held, finalizers: [example.com/hold]}, addressType: IPv4}\n"}
  - {write: j-list-denied.yaml, text: *small}
  # A concurrent diff that fails is repeated serially.
  - write: l-eight-with-unknown-kind.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccountList
      items: [{apiVersion: example.com/v1, kind: Gear, metadata: {name: a}}, metadata: {name: b}, metadata: {name: c}, metadata: {name: d}, metadata: {name: e}, metadata: {name: f}, metadata: {name: g}, metadata: {name: h}]
  - write: m-eight-unreadable.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccountList
      items: [{apiVersion: v1, kind: Secret, metadata: {name: a}}, metadata: {name: b}, metadata: {name: c}, metadata: {name: d}, metadata: {name: e}, metadata: {name: f}, metadata: {name: g}, metadata: {name: h}]
  # A cluster-scoped object does not choose the namespace of the key. The file starts without a separator.
  - write: n-key-of-first-namespace.yaml
    text: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: a, namespace: ignored}
      provisioner: example.com/none
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, namespace: shop, labels: {a: b}}}
  - preview: recorded
    parallel: true
    user: ann
    meanwhile:
      - {outside: [kubectl, label, role/written, -nshop, by=hand], before: get Role.v1}
      - {outside: [kubectl, delete, networkpolicy/deleted, -nshop], before: get NetworkPolicy.v1}

description: >-
  Previews as a real job runs them: large sets are compared and read in parts, small stacks share one list, and an object
  that someone writes during the preview is read again.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: eight.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: listed.yaml, tool: kubectl, options: {concurrency: 25}}
  - {path: secret.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: small.yaml, name: first, tool: kubectl, options: {namespace: shop}}
  - {path: small.yaml, name: second, tool: kubectl, options: {namespace: shop}}
  - {path: small.yaml, name: third, tool: kubectl, options: {namespace: shop}}
  # Stacks are previewed in the order of their ids. The fifth that can share a list asks for it.
  - {path: then-changed.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: then-client-side.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: then-in-sync.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: setup/deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: small, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: changed, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r1, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r2, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r3, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r4, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r5, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r6, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r7, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: listed-first, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: listed-second, labels: {a: b}}}
      - {apiVersion: v1, kind: Secret, metadata: {name: first}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: second}, stringData: {a: b}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: [''], resources: [serviceaccounts, secrets], verbs: [get, patch]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
  - write: setup/client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: client-side, labels: {a: b, c: d}}}
  - write: small.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: small, labels: {a: b}}}
  - write: then-in-sync.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: small, labels: {a: b}}}
  - write: secret.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: new}, stringData: {a: b}}
  - write: then-changed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: changed, labels: {a: new}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: new, labels: {a: new}}}
  - write: then-client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: client-side, labels: {a: b}}}
  - write: listed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: first, namespace: shop}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: second, namespace: shop}, stringData: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: listed-second, namespace: shop, labels: {a: new}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: listed-first, namespace: shop, labels: {a: new}}}
  - write: eight.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r1, labels: {a: new}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r2, labels: {a: new}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r3, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r4, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r5, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r6, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r7, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r8, labels: {a: b}}}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/deployed.yaml]
  - outside: [kubectl, apply, -nshop, --validate=false, -f, setup/client-side.yaml]
  - remove: setup
  - {preview: recorded, name: scan, parallel: true}
  - {diff: recorded, stack: eight.yaml, parallel: true}
  # ann may neither list nor read the key of the seals.
  - {preview: recorded, name: denied, stack: listed.yaml, user: ann}
  - preview: recorded
    name: one-of-eight-written
    stack: eight.yaml
    parallel: true
    meanwhile:
      - {outside: [kubectl, label, role/r1, role/r3, -nshop, by=hand], after: kubectl diff}
  - preview: recorded
    name: written-each-time
    stack: then-changed.yaml
    meanwhile:
      - {outside: [kubectl, label, role/changed, -nshop, first=hand], after: kubectl diff}
      - {outside: [kubectl, label, role/changed, -nshop, second=hand], after: kubectl diff}
      - {outside: [kubectl, label, role/changed, -nshop, third=hand], after: kubectl diff}
      - {outside: [kubectl, label, role/changed, -nshop, fourth=hand], after: kubectl diff}
  - outside: [kubectl, label, role/r2, -nshop, --overwrite, a=by-hand]
  - {diff: recorded, name: conflict, stack: eight.yaml, parallel: true}
  # The one invalid object of many is found by halves.
  - write: eight.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccountList
      items:
        - metadata: {name: a01}
        - metadata: {name: a02}
        - metadata: {name: a03}
        - metadata: {name: a04}
        - metadata: {name: a05}
        - metadata: {name: a06}
        - metadata: {name: a07}
        - metadata: {name: a08}
        - metadata: {name: a09}
        - metadata: {name: a10}
        - metadata: {name: a11}
        - metadata: {name: a12}
        - metadata: {name: a13}
        - metadata: {name: a14}
        - metadata: {name: a15}
        - metadata: {name: a16}
        - metadata: {name: a17}
        - metadata: {name: a18}
        - metadata: {name: a19}
        - metadata: {name: a20}
        - metadata: {name: a21}
        - metadata: {name: a22}
        - metadata: {name: a23}
        - metadata: {name: a24}
        - metadata: {name: a25}
        - metadata: {name: a26}
        - metadata: {name: a27}
        - metadata: {name: a28}
        - metadata: {name: a29}
        - metadata: {name: a30}
        - metadata: {name: a31}
        - metadata: {name: a32}
        - metadata: {name: a33}
        - metadata: {name: a34}
        - metadata: {name: a35}
        - metadata: {name: a36}
        - metadata: {name: a37}
        - metadata: {name: a38}
        - metadata: {name: a39}
        - metadata: {name: a40}
        - metadata: {name: a41}
        - metadata: {name: a42}
        - metadata: {name: a43}
        - metadata: {name: a44}
        - metadata: {name: a45}
        - metadata: {name: a46}
        - metadata: {name: a47}
        - metadata: {name: a48}
        - metadata: {name: a49}
        - metadata: {name: Invalid}
        - metadata: {name: a51}
        - metadata: {name: a52}
        - metadata: {name: a53}
        - metadata: {name: a54}
        - metadata: {name: a55}
        - metadata: {name: a56}
        - metadata: {name: a57}
        - metadata: {name: a58}
        - metadata: {name: a59}
        - metadata: {name: a60}
        - metadata: {name: a61}
        - metadata: {name: a62}
        - metadata: {name: a63}
        - metadata: {name: a64}
        - metadata: {name: a65}
        - metadata: {name: a66}
  - {preview: recorded, name: one-of-many-invalid, stack: eight.yaml, parallel: true}

description: >-
  The chart drops objects, turns others into hooks and changes Secrets. Each is named after its case. The row tells
  what helm deletes from what it keeps, and the deploy does so.
example: helm-basic
repository: octo-org/shop
namespaces: [shop, other]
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
      metadata: {name: unchanged}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-with-another-policy, annotations: {helm.sh/resource-policy: delete}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-kept, annotations: {helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-kept-by-hand}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-no-longer-kept, annotations: {helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-gone}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-kept-and-gone, annotations: {helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-kept-and-of-another-release, annotations: {helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-kept-and-taken-over, annotations: {helm.sh/resource-policy: keep}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-partly-taken-over}
      data: {a: one, b: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-labelled-by-hand}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-in-another-namespace, namespace: other}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: moves-to-another-namespace}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged-and-gone}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: dropped-secret}
      stringData: {token: CANARY-credentials-dropped}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: dropped-with-a-needless-namespace, namespace: shop}
      rules: []
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: dropped-namespace}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-with-its-namespace, namespace: dropped-namespace}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com, annotations: {helm.sh/resource-policy: keep}}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-before}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-after}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-after-and-removed}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-of-install}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-test}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-kept-hook-before}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kept-becomes-hook-before, annotations: {helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hook-becomes-plain, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-hook, annotations: {helm.sh/hook: pre-install}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-test, annotations: {helm.sh/hook: test}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-test, annotations: {helm.sh/hook: test}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-and-hook}
      data: {plain: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-and-hook, annotations: {helm.sh/hook: pre-rollback}}
      data: {hook: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-outlives-its-hook}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-outlives-its-hook, annotations: {helm.sh/hook: pre-rollback}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hook-outlives-its-plain}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hook-outlives-its-plain, annotations: {helm.sh/hook: pre-rollback}}
      ---
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays-in-a-list}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped-from-a-list}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: changed-secret}
      stringData: {token: CANARY-credentials-old}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: changed-secret-elsewhere, namespace: other}
      stringData: {token: CANARY-credentials-old}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-written-otherwise}
      stringData: {token: CANARY-credentials-same}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-a-key}
      stringData: {a: CANARY-credentials-a, b: CANARY-credentials-b}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: changed-secret-hook, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      stringData: {token: CANARY-credentials-old}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - write: by-hand.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-kept-by-hand, annotations: {helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-kept-and-of-another-release, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-kept-and-taken-over}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-partly-taken-over}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-labelled-by-hand, labels: {team: web}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: dropped-and-no-longer-kept, annotations: {helm.sh/resource-policy: none}}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, by-hand.yaml]
  - outside: [kubectl, delete, configmap, --namespace=shop, dropped-and-gone, dropped-kept-and-gone, unchanged-and-gone]
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged-and-gone}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: moves-to-another-namespace, namespace: other}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-before, annotations: {helm.sh/hook: pre-upgrade}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-after, annotations: {helm.sh/hook: post-upgrade}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-after-and-removed, annotations: {helm.sh/hook: post-upgrade, helm.sh/hook-delete-policy: hook-succeeded}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-hook-of-install, annotations: {helm.sh/hook: pre-install}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-test, annotations: {helm.sh/hook: test}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: becomes-kept-hook-before, annotations: {helm.sh/hook: pre-upgrade, helm.sh/resource-policy: keep}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kept-becomes-hook-before, annotations: {helm.sh/hook: pre-upgrade}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hook-becomes-plain}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-test, annotations: {helm.sh/hook: test}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-and-hook}
      data: {plain: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-and-hook, annotations: {helm.sh/hook: pre-rollback}}
      data: {hook: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain-outlives-its-hook}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hook-outlives-its-plain, annotations: {helm.sh/hook: pre-rollback}}
      ---
      apiVersion: v1
      kind: ConfigMapList
      items:
        - metadata: {name: stays-in-a-list}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: changed-secret}
      stringData: {token: CANARY-credentials-new}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: changed-secret-elsewhere, namespace: other}
      stringData: {token: CANARY-credentials-new}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-written-otherwise}
      data: {token: {{ b64enc "CANARY-credentials-same" }} }
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-a-key}
      stringData: {a: CANARY-credentials-a}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: new-secret}
      stringData: {token: CANARY-credentials-new}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: new-secret, annotations: {helm.sh/hook: test}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: changed-secret-hook, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      stringData: {token: CANARY-credentials-new}
  - preview: recorded
  # The other side of the notes on a namespace and a definition, which also take long to delete.
  - outside: [kubectl, annotate, namespace/dropped-namespace, crd/widgets.example.com, helm.sh/resource-policy=keep]
  - deploy: recorded

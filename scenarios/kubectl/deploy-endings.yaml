description: >-
  Deploys that don't go straight through: someone writes before a forced apply, a webhook is down, a quota refuses a
  part, or a takeover has to end a former deployer's share. Each step is named after its case.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: forced.yaml, tool: kubectl, options: {namespace: shop, forceConflicts: true, ignoreDifferences: [{kind: ConfigMap, name: fine-ignored, paths: [data.c]}]}}
  - {path: takeover.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: half.yaml, tool: kubectl, options: {prune: true}}
  - {path: webhook.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true, forceConflicts: true}}
  - {path: unread.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: collected.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: setup/deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-untouched}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-shown-field}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-key-added}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-ignored}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-stated-field}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-by-own-manager}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: fine-key-added}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: touched-stated-key}, stringData: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: terminating, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: [''], resources: [configmaps], verbs: ['*']}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
  - write: setup/helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: same, labels: {chart: web}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unread, labels: {chart: web}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nothing-in-common}, data: {c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: strings}, stringData: {a: b, c: d}}
      - {apiVersion: v1, kind: Service, metadata: {name: defaults}, spec: {clusterIP: None, publishNotReadyAddresses: true, ports: [{name: a, port: 80}, {name: b, port: 81}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-managed-fields}, data: {a: b}}
  - write: forced.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-untouched}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-key-added}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-ignored}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-stated-field}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-by-own-manager}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-shown-field}, data: {a: b, c: new}}
      - {apiVersion: v1, kind: Secret, metadata: {name: fine-key-added}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: touched-stated-key}, stringData: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-created}, data: {a: b}}
  - write: by-others.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-shown-field}, data: {c: other}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-ignored}, data: {c: other}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-stated-field}, data: {c: other}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-key-added}, data: {e: f}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-created}, data: {e: f}}
      - {apiVersion: v1, kind: Secret, metadata: {name: fine-key-added}, data: {e: Zg==}}
      - {apiVersion: v1, kind: Secret, metadata: {name: touched-stated-key}, data: {a: Zg==}}
  - write: by-own-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-by-own-manager}, data: {a: b, c: d, e: f}}
  - write: takeover.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: same}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nothing-in-common}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-managed-fields}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: strings}, stringData: {a: b}}
      - {apiVersion: v1, kind: Service, metadata: {name: defaults}, spec: {clusterIP: None, ports: [{name: a, port: 80}]}}
  # The quota has room for one more ConfigMap in default. kubectl names both twins alike.
  - write: half.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: twin, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: first}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: twin}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: last}, data: {a: b}}
  - write: webhook.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unchecked}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: checked, labels: {checked: 'true'}}, data: {a: b}}
  - write: webhook-down.yaml
    text: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: down}
      webhooks:
        - name: down.example.com
          objectSelector: {matchLabels: {checked: 'true'}}
          rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          clientConfig: {service: {namespace: shop, name: absent}}
          admissionReviewVersions: [v1]
          sideEffects: None
  - write: unread.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unread}, data: {a: b, c: d}}
  - write: collected.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: deleted-at-once}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: held-at-once, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: terminating, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: deletes-itself}, spec: {suspend: true, ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'web:1'}]}}}}
  - outside: [kubectl, create, quota, cap, --hard=count/configmaps=2]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/deployed.yaml, -f, webhook-down.yaml]
  - outside: [kubectl, create, -nshop, --field-manager=helm, --validate=false, -f, setup/helm.yaml]
  - outside: [kubectl, patch, cm/no-managed-fields, -nshop, '-p={"metadata": {"managedFields": [{}]}}']
  - outside: [kubectl, delete, cm/terminating, -nshop, --wait=false]
  - remove: setup
  - deploy: recorded
    name: written-before-a-forced-apply
    stack: forced.yaml
    meanwhile:
      - {outside: [kubectl, apply, --server-side, -nshop, --force-conflicts, --field-manager=other, --validate=false, -f, by-others.yaml], after: kubectl diff, before: alone.yaml}
      - {outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, by-own-manager.yaml], before: alone.yaml}
  # A write just before the first patch makes the cluster refuse it once.
  - deploy: recorded
    name: takeover
    stack: takeover.yaml
    meanwhile:
      - {outside: [kubectl, label, cm/same, -nshop, by=hand], before: kubectl patch}
  - deploy: recorded
    name: half
    stack: half.yaml
  # The webhook is down at the first preview and at the first apply.
  - deploy: recorded
    name: webhook-comes-up
    stack: webhook.yaml
    meanwhile:
      - {outside: [kubectl, delete, -f, webhook-down.yaml], after: kubectl diff, before: get configmap}
      - {outside: [kubectl, create, --validate=false, -f, webhook-down.yaml], before: kubectl apply}
      - {outside: [kubectl, delete, -f, webhook-down.yaml], after: kubectl apply}
  - deploy: recorded
    name: denied-after-the-apply
    stack: unread.yaml
    user: ann
    meanwhile:
      - {outside: [kubectl, delete, rolebinding/ann, -nshop], after: kubectl apply}
  - deploy: recorded
    name: deleted-after-the-apply
    stack: collected.yaml
    meanwhile:
      - {outside: [kubectl, delete, cm/deleted-at-once, cm/held-at-once, job/deletes-itself, -nshop, --wait=false], after: kubectl apply}

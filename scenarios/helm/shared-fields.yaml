description: >-
  The chart changes objects to which a colleague has written too, and takes others over. Each is named after its case.
  Helm 3 patches them and Helm 4 applies them, so other fields go, stay or conflict.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: cases
    tool: helm
    options:
      release: cases
      namespace: shop
      chart: ./
      ignoreDifferences: [{kind: Deployment, name: nulls-ignored-replicas, paths: [spec.replicas]}]
steps:
  - write: cases/Chart.yaml
    text: "{apiVersion: v2, name: cases, version: 1.0.0}"
  - write: cases/crds/widget.yaml
    text: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {a: one, b: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: one}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}
      data: {a: {{ b64enc "CANARY-credentials-a" }} }
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      stringData: {a: CANARY-credentials-a}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drops-replicas}
      spec:
        replicas: 0
        selector: {matchLabels: {app: drops-replicas}}
        template:
          metadata: {labels: {app: drops-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: nulls-replicas}
      spec:
        replicas: 0
        selector: {matchLabels: {app: nulls-replicas}}
        template:
          metadata: {labels: {app: nulls-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: nulls-ignored-replicas}
      spec:
        replicas: 0
        selector: {matchLabels: {app: nulls-ignored-replicas}}
        template:
          metadata: {labels: {app: nulls-ignored-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: names-a-variable-twice}
      spec:
        replicas: 0
        selector: {matchLabels: {app: names-a-variable-twice}}
        template:
          metadata: {labels: {app: names-a-variable-twice}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1', env: [{name: A, value: one}]}]}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: small}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - write: by-hand.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {b: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: two}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}
      data: {theirs: Q0FOQVJZLWNyZWRlbnRpYWxzLXRoZWlycw==}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      data: {theirs: Q0FOQVJZLWNyZWRlbnRpYWxzLXRoZWlycw==}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: large}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-as-it-is, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-and-changed, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: one, theirs: one}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: Q0FOQVJZLWNyZWRlbnRpYWxzLWE=}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over-as-it-is, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: Q0FOQVJZLWNyZWRlbnRpYWxzLWE=}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      spec: {size: small}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, by-hand.yaml]
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: null
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {a: one, theirs: null}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: three}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: one}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      stringData: {a: CANARY-credentials-b}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drops-replicas}
      spec:
        selector: {matchLabels: {app: drops-replicas}}
        template:
          metadata: {labels: {app: drops-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: nulls-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-replicas}}
        template:
          metadata: {labels: {app: nulls-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: nulls-ignored-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-ignored-replicas}}
        template:
          metadata: {labels: {app: nulls-ignored-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: names-a-variable-twice}
      spec:
        replicas: 0
        selector: {matchLabels: {app: names-a-variable-twice}}
        template:
          metadata: {labels: {app: names-a-variable-twice}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1', env: [{name: A, value: one}, {name: A, value: two}]}]}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: small}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-as-it-is}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-and-changed}
      data: {a: two}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over}
      stringData: {a: CANARY-credentials-new}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over-as-it-is}
      stringData: {a: CANARY-credentials-a}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-taken-over}
      spec: {size: large}
  - preview: recorded

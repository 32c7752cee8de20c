description: >-
  Which old values are hidden because a Secret may provide them from now on, and which parts of a Secret are shown. Each
  object is a case, and its name says which. Globs find the stacks, and skip the directories named "no-…".
example: kubernetes-basic
repository: octo-org/shop
values: true
showInternals: true
stacks:
  - {path: flat/*, tool: kubectl, options: {namespace: shop}}
  - {path: deep/*, tool: kubectl, options: {namespace: shop, recursive: true}}
steps:
  - {write: flat/no-component/kustomization.yaml, text: "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"}
  - {write: flat/no-kind/Chart.yaml, text: "apiVersion: v2\n"}
  - {write: flat/no-version/settings.yaml, text: "kind: fast\n"}
  - {write: flat/no-extension/README.md, text: &text "apiVersion: v1\nkind: ConfigMap\n"}
  - {write: flat/no-recursion/below/map.yaml, text: *text}
  - {write: flat/secrets/kustomization.yaml, text: "resources: [secrets.yaml]\n"}
  - write: flat/secrets/secrets.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: updated
        annotations: {copy: '{"data": {"key": "CANARY-secret-old-copy"}}', note: old}
      stringData: {key: CANARY-secret-data}
  - {write: deep/pods/below/README.md, text: Another file.}
  # The names say what the adapter decides, which `internals` locks. The runtime also hides what is removed or refers to a variable.
  - write: deep/pods/below/pods.yaml
    text: |
      apiVersion: v1
      kind: PodTemplateList
      items:
      - {metadata: {name: hides-replaced-value}, template: {spec: {containers: [{name: a, image: a, env: [{name: LOGIN, value: CANARY-unmarked-replaced}]}]}}}
      - {metadata: {name: hides-argument}, template: {spec: {containers: [{name: a, image: old, args: [run, CANARY-unmarked-argument]}]}}}
      - {metadata: {name: hides-for-old-reference}, template: {spec: {containers: [{name: a, image: a, command: [CANARY-unmarked-command], env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]}}}
      - {metadata: {name: hides-imported}, template: {spec: {containers: [{name: a, image: a, args: [shown, removed], envFrom: [{secretRef: {name: a}}], env: [{name: SHOWN, value: old}, {name: URL, value: CANARY-unmarked-url}, {name: LOGIN, value: CANARY-unmarked-imported}]}]}}}
      - {metadata: {name: shows-without-secret}, template: {spec: {containers: [{name: a, image: a, envFrom: [{configMapRef: {name: a}}], env: [{name: URL, value: old}, {name: EMPTIED, value: old}, {name: REMOVED, value: old}]}]}}}
      - {metadata: {name: hides-for-secret-name}, template: {spec: {containers: [{name: a, image: a, args: [CANARY-unmarked-mounted]}], volumes: [{name: a, emptyDir: {}}]}}}
      - {metadata: {name: shows-order}, template: {spec: {containers: [{name: a, image: a, args: [a, b], env: [{name: A}, {name: B}]}], tolerations: [{operator: Exists}, {operator: Exists, effect: NoSchedule}]}}}
      - {metadata: {name: hides-by-key}, template: {spec: {containers: [{name: a, image: a, env: [{name: DB_PASSWORD, value: CANARY-unmarked-named}]}], tolerations: [{key: token, value: CANARY-unmarked-keyed}]}}}
  - deploy: arranged
  - write: flat/secrets/secrets.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: updated
        annotations: {copy: '{"data": {"key": "CANARY-secret-new-copy"}}', note: new}
      stringData: {key: CANARY-secret-data}
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: created
        labels: {shown: "data"}
        annotations:
          copy: 'stringData: {key: CANARY-secret-created-copy}'
          note: shown
      stringData: {key: CANARY-secret-created}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: created, annotations: {shown: 'data: {key: value}'}}
  - write: deep/pods/below/pods.yaml
    text: |
      apiVersion: v1
      kind: PodTemplateList
      items:
      - {metadata: {name: hides-replaced-value}, template: {spec: {containers: [{name: a, image: a, env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]}}}
      - {metadata: {name: hides-argument}, template: {spec: {containers: [{name: a, image: new, args: [run, from-the-environment], envFrom: [{secretRef: {name: a}}]}]}}}
      - {metadata: {name: hides-for-old-reference}, template: {spec: {containers: [{name: a, image: a, command: [$(LOGIN)], env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]}}}
      - {metadata: {name: hides-imported}, template: {spec: {containers: [{name: a, image: a, args: [shown], envFrom: [{secretRef: {name: a}}], env: [{name: SHOWN, value: new}, {name: URL, value: $(LOGIN)}]}]}}}
      - {metadata: {name: shows-without-secret}, template: {spec: {containers: [{name: a, image: a, envFrom: [{configMapRef: {name: a}}], env: [{name: URL, value: $(HOST)}, {name: EMPTIED}]}]}}}
      - {metadata: {name: hides-for-secret-name}, template: {spec: {containers: [{name: a, image: a, args: [/etc/login]}], volumes: [{name: a, secret: {secretName: a}}]}}}
      - {metadata: {name: shows-order}, template: {spec: {containers: [{name: a, image: a, args: [b, a], env: [{name: B}, {name: A}]}], tolerations: [{operator: Exists, effect: NoSchedule}, {operator: Exists}]}}}
      - {metadata: {name: hides-by-key}, template: {spec: {containers: [{name: a, image: a, env: [{name: DB_PASSWORD}]}], tolerations: [{key: token, value: CANARY-unmarked-rekeyed}]}}}
  - preview: recorded

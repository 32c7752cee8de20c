description: >-
  A chart has random names and values where the release or the cluster already has some, and is deployed. Each object is
  named after its case.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
values: true
stacks:
  - {path: cases, tool: helm, options: {release: random, namespace: shop, chart: ./, ignoreDifferences: [{kind: ConfigMap, name: "*-ignores", paths: [data.uid]}]}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: Secret, metadata: {name: taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: &ours {meta.helm.sh/release-name: random, meta.helm.sh/release-namespace: shop}}, stringData: {uid: CANARY-secret-in-use}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: hook-ignores, annotations: *ours}, data: {uid: in-use}}
  - outside: [kubectl, create, --namespace=shop, -f, live.yaml]
  - write: cases/revisions.yaml
    text: |
      random:
        1:
          objects:
            - {name: annotated, metadata: {annotations: {uid: stored}}}
            - {name: plain-and-hook, data: {uid: stored}}
            - {name: after-install, hook: "pre-install,post-install", data: {uid: stored}}
            - {name: had-a-map, hook: pre-install, data: {uid: {a: stored}}}
            - {name: had-a-list, hook: pre-install, data: {uid: [stored]}}
            - {name: same-prefix-7-stored, hook: post-install, data: {uid: stored}}
            - {name: other-prefix, hook: pre-rollback, data: {uid: stored}}
            - {name: old-fixed-name, hook: post-rollback, data: {uid: stored}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  # The recorder has a stand-in for a random value only if a key `uid` holds it somewhere.
  - write: cases/objects.yaml
    text: |
      {{- $uid := uuidv4 }}
      random:
        - {name: annotated, metadata: {annotations: {uid: "{{ $uid }}"}}}
        - {name: plain-and-hook, data: {uid: stored}}
        - {name: plain-and-hook, hook: pre-upgrade, data: {uid: "{{ $uid }}"}}
        - {name: after-install, hook: "pre-install,post-install", data: {uid: "{{ $uid }}"}}
        - {name: had-a-map, hook: pre-install, data: {uid: "{{ $uid }}"}}
        - {name: had-a-list, hook: pre-install, data: {uid: "{{ $uid }}"}}
        - {name: "same-prefix-7-{{ $uid }}", hook: post-install, data: {uid: "{{ $uid }}"}}
        - {name: "new-prefix-7-{{ $uid }}", hook: pre-rollback, data: {uid: "{{ $uid }}"}}
        - {name: new-fixed-name, hook: post-rollback, data: {uid: "{{ $uid }}"}}
        - {name: hook-ignores, hook: pre-upgrade, data: {uid: "{{ $uid }}"}}
        - {name: new-ignores, data: {uid: "{{ $uid }}"}}
        - {kind: Secret, name: taken-over, stringData: {uid: "{{ $uid }}"}}
        - {name: "test-7-{{ $uid }}", hook: test}
        - kind: Job
          name: "job-7-{{ $uid }}"
          spec: {template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: work, args: ["{{ $uid }}"]}]}}}
  - preview: recorded
  # There is no stand-in for a random value in base64, as the cluster would return it.
  - {edit: cases/objects.yaml, old: '- {kind: Secret, name: taken-over, stringData: {uid: "{{ $uid }}"}}', new: ""}
  - deploy: recorded

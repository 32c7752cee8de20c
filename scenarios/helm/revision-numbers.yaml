description: >-
  Charts use the number of the revision, which `helm template` doesn't know, and draw values beside that. Each release is
  named after its case. A published chart can't be searched, so signs decide whether it gets a dry run.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
services: [charts]
stacks:
  - {path: cases, name: in-a-value, tool: helm, options: {release: in-a-value, namespace: shop, chart: ./}}
  - {path: cases, name: in-a-hook-name, tool: helm, options: {release: in-a-hook-name, namespace: shop, chart: ./}}
  - {path: cases, name: adds-a-hook, tool: helm, options: {release: adds-a-hook, namespace: shop, chart: ./}}
  - {path: cases, name: refuses, tool: helm, options: {release: refuses, namespace: shop, chart: ./}}
  - {path: cases, name: telling, tool: helm, options: {release: telling, namespace: shop, chart: ./}}
steps:
  - write: cases/revisions.yaml
    text: |
      in-a-value: {1: {}}
      in-a-hook-name: {1: {objects: [{name: migrate-1, hook: pre-upgrade}]}}
      adds-a-hook: {1: {}}
      refuses: {1: {}}
      draws-and-numbers: {1: {}}
      draws-and-adds-a-key: {1: {}}
      only-draws:
        1:
          objects:
            - {name: run-1, hook: pre-upgrade, metadata: {annotations: {uid: stored}}, data: {uid: stored}}
            - {kind: Secret, name: lost, stringData: {uid: CANARY-credentials-lost}}
            - {name: gains-a-key}
            - {name: report-stored}
            - {name: seed, hook: pre-install}
      numbered-job: {2: {objects: [{kind: Job, name: migrate-2, spec: {}}]}}
      first-upgrade: {1: {objects: [{kind: Job, name: migrate, spec: {}}]}}
      later-upgrade-1: {2: {}}
      dry-run-fails: {1: {objects: [{name: dropped}]}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - remove: cases/templates/history.yaml
  - write: cases/objects.yaml
    text: |
      {{- if and (eq .Release.Name "refuses") (gt .Release.Revision 1) }}{{ fail "only once" }}{{ end }}
      {{- if eq .Release.Name "telling" }}{{ fail "\nthe dry run had CANARY-credentials-of-revision-2" }}{{ end }}
      in-a-value:
        - {name: fixed}
        - {name: multiplied, data: {port: "{{ mul .Release.Revision 1000 }}"}}
        - {kind: Secret, name: numbered, stringData: {token: "CANARY-credentials-of-revision-{{ .Release.Revision }}"}}
        - {name: "test-{{ .Release.Revision }}", hook: test}
      in-a-hook-name:
        - {name: "migrate-{{ .Release.Revision }}", hook: pre-upgrade}
        {{- if gt .Release.Revision 1 }}
        - {name: later-test, hook: test}
        {{- end }}
      adds-a-hook:
        - {name: settings}
        {{- if gt .Release.Revision 1 }}
        - {name: later, hook: pre-upgrade}
        {{- end }}
  - preview: recorded
    name: numbered
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: cases, name: draws-and-numbers, tool: helm, options: {release: draws-and-numbers, namespace: shop, chart: ./}}
        - {path: cases, name: draws-and-adds-a-key, tool: helm, options: {release: draws-and-adds-a-key, namespace: shop, chart: ./}}
        - {path: cases, name: only-draws, tool: helm, options: {release: only-draws, namespace: shop, chart: ./}}
  # The recorder has a stand-in for a random value only if a key `uid` holds it somewhere.
  - write: cases/objects.yaml
    text: |
      draws-and-numbers:
        - {name: drawn, data: {uid: "{{ uuidv4 }}"}}
        - {kind: Secret, name: numbered, data: {revision: "{{ printf "r%d" .Release.Revision | b64enc }}"}}
        - {name: "migrate-{{ .Release.Revision }}", hook: pre-upgrade}
      draws-and-adds-a-key:
        - {name: drawn, data: {uid: "{{ uuidv4 }}" {{ if gt .Release.Revision 1 }}, later: one {{ end }} } }
      only-draws:
        - {name: "run-{{ .Release.Revision }}", hook: pre-upgrade, metadata: {annotations: {uid: "{{ uuidv4 }}"}}, data: {uid: "{{ uuidv4 }}"}}
        - {kind: Secret, name: lost, stringData: {uid: "{{ uuidv4 }}"}, metadata: {annotations: {uid: "{{ uuidv4 }}"}}}
        - {name: gains-a-key, data: {uid: "{{ uuidv4 }}"}}
        - {name: in-a-list, metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "{{ uuidv4 }}"}]}}
        - {name: report-stored}
        - {name: seed, hook: pre-install, data: {uid: "{{ uuidv4 }}"}}
        {{- $uid := uuidv4 }}
        - {name: "backup-2024-{{ $uid }}", hook: post-upgrade, data: {uid: "{{ $uid }}"}}
  - preview: recorded
    name: drawn
  - write: cases/objects.yaml
    text: |
      {{- if and (eq .Release.Name "dry-run-fails") (gt .Release.Revision 1) }}{{ fail "only once" }}{{ end }}
      numbered-job: [{kind: Job, name: "migrate-{{ .Release.Revision }}", spec: {}}]
      first-upgrade: [{kind: Job, name: migrate, spec: {}}, {name: settings, data: {revision: "{{ .Release.Revision }}"}}]
      later-upgrade-1:
        - {kind: Job, name: later-upgrade-1, spec: {}}
        - {name: seed-1, hook: pre-install}
        - {name: settings-1}
      dry-run-fails: [{name: settings}]
  - publish: cases
    to: charts
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: ., name: numbered-job, tool: helm, options: {release: numbered-job, namespace: shop, chart: published/cases, version: 1.0.0}}
        - {path: ., name: first-upgrade, tool: helm, options: {release: first-upgrade, namespace: shop, chart: published/cases, version: 1.0.0}}
        - {path: ., name: later-upgrade-1, tool: helm, options: {release: later-upgrade-1, namespace: shop, chart: published/cases, version: v1.0.0}}
        - {path: ., name: dry-run-fails, tool: helm, options: {release: dry-run-fails, namespace: shop, chart: published/cases, version: 1.0.0}}
        - {path: ., name: other-build, tool: helm, options: {release: other-build, namespace: shop, chart: published/cases, version: 1.0.0+build}}
  - preview: recorded
    name: published

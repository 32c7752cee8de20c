description: >-
  Hooks with each delete policy meet what an install left of them. Helm 4 applies a hook over what is left, and Helm 3
  fails on that. No hook may take the place of an object that is not this release's.
example: helm-basic
repository: octo-org/shop
stacks:
  - {path: cases, tool: helm, options: {release: cases, namespace: shop, chart: ./}}
steps:
  - write: cases/Chart.yaml
    text: "{apiVersion: v2, name: cases, version: 1.0.0}"
  - write: cases/values.yaml
    text: "case: install"
  - write: cases/templates/hooks.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "{{ .Values.case }}"}
      {{- if eq .Values.case "install" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: labelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: removed-from-now-on, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-unchanged, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-changed, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {helm.sh/hook: "pre-install"}}
      {{- end }}
      {{- if eq .Values.case "made-anew" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: labelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: removed-from-now-on, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "before-hook-creation, Hook-Succeeded"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: handed-over, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: new-and-removed, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unknown-policy, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-suceeded"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unknown-event, annotations: {helm.sh/hook: "pre-upgarde"}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: will-hold-data, annotations: {helm.sh/hook: "pre-upgrade"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: holds-data-briefly, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: keeps-its-data, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires-at-once, annotations: {helm.sh/hook: "pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 0
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: never-cleared, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: bare-pod, annotations: {helm.sh/hook: "post-upgrade"}}
      spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}
      {{- end }}
      {{- if eq .Values.case "left-over" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-unchanged, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-changed, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      {{- end }}
      {{- if eq .Values.case "left-over-with-another-pod" }}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.2'}]}}
      {{- end }}
      {{- if eq .Values.case "left-over-and-edited" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: one}
      {{- end }}
      {{- if eq .Values.case "made-twice" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: before-and-after, annotations: {helm.sh/hook: "pre-upgrade,post-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cleared-between, annotations: {helm.sh/hook: "pre-upgrade,post-upgrade"}}
      {{- end }}
      {{- if eq .Values.case "not-ours" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: made-by-hand, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-upgrade"}}
      {{- end }}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - write: by-hand.yaml
    text: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: made-by-hand}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: other}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: handed-over, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, by-hand.yaml]
  - write: cases/values.yaml
    text: "case: made-anew"
  - preview: recorded
    name: made-anew
  - write: cases/values.yaml
    text: "case: left-over"
  - preview: recorded
    name: left-over
  - write: cases/values.yaml
    text: "case: left-over-with-another-pod"
  - preview: recorded
    name: left-over-with-another-pod
  - write: cases/values.yaml
    text: "case: left-over-and-edited"
  - preview: recorded
    name: left-over-and-edited
  - write: cases/values.yaml
    text: "case: made-twice"
  - preview: recorded
    name: made-twice
  - write: cases/values.yaml
    text: "case: not-ours"
  - preview: recorded
    name: not-ours

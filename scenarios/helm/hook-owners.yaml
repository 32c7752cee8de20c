description: >-
  Hooks meet objects of their names: plain ones of the release, those of earlier runs, and those of others. Each is named
  after its case. A client-side release fails on what is left over, and a server-side one applies the hook over it.
example: helm-cases
repository: octo-org/shop
stacks:
  - {path: cases, name: replaced, tool: helm, options: {release: replaced, namespace: shop, chart: ./}}
  - {path: cases, name: left-over, tool: helm, options: {release: left-over, namespace: shop, chart: ./}}
  - {path: cases, name: failed-job, tool: helm, options: {release: failed-job, namespace: shop, chart: ./}}
  - {path: cases, name: two-causes, tool: helm, options: {release: two-causes, namespace: shop, chart: ./}}
  - {path: cases, name: client-side, tool: helm, options: {release: client-side, namespace: shop, chart: ./}}
  - {path: cases, name: not-ours, tool: helm, options: {release: not-ours, namespace: shop, chart: ./}}
  - {path: cases, name: of-another-release, tool: helm, options: {release: of-another-release, namespace: shop, chart: ./}}
  - {path: cases, name: first-install, tool: helm, options: {release: first-install, namespace: shop, chart: ./}}
  - {path: cases, name: with-delete-hook, tool: helm, options: {release: with-delete-hook, namespace: shop, chart: ./}}
  - {path: cases, name: old-revisions, tool: helm, options: {release: old-revisions, namespace: shop, chart: ./}}
steps:
  - write: of-helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-before, labels: &marked {app.kubernetes.io/managed-by: Helm}, annotations: &replaced {meta.helm.sh/release-name: replaced, meta.helm.sh/release-namespace: shop}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-removed-before, annotations: *replaced}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-removed-after, annotations: *replaced}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: was-plain-and-comes-after, annotations: *replaced}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled-with-release, labels: {release: replaced}, annotations: &hook {helm.sh/hook: pre-upgrade}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: label-is-no-release, labels: {release: stable}, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: also-of-rollback, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain, labels: *marked, annotations: &left {meta.helm.sh/release-name: left-over, meta.helm.sh/release-namespace: shop}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: same, annotations: &kept {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-failed}}, data: {a: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: lacks-a-key, annotations: *kept}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-cleared-before, annotations: *left}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-comes-after, annotations: *left}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: was-plain-and-kept, annotations: *left}}
        - apiVersion: batch/v1
          kind: Job
          metadata: {name: failed, annotations: *kept}
          spec: {activeDeadlineSeconds: 1, template: {spec: {restartPolicy: Never, serviceAccountName: none, containers: [{name: work, image: "work:1"}]}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: contested, annotations: *kept}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: never-ran, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: ran-at-install, annotations: *hook}}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: labelled-in-no-namespace, labels: {release: not-ours}, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-made-as-a-hook, labels: {release: not-ours}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled, labels: {release: first-install}, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-revision-two, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-revision-three, annotations: *hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-revision-eleven, annotations: *hook}}
  - outside: [kubectl, apply, --server-side, --field-manager=helm, --namespace=shop, -f, of-helm.yaml]
  - write: of-colleague.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: handed-over, annotations: &left {meta.helm.sh/release-name: left-over, meta.helm.sh/release-namespace: shop}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: contested}, data: {a: two}}
  - outside: [kubectl, apply, --server-side, --field-manager=colleague, --namespace=shop, -f, of-colleague.yaml]
  - outside: [kubectl, create, configmap, patched, --field-manager=helm, --namespace=shop, --from-literal=a=one]
  - write: cases/revisions.yaml
    text: |
      replaced:
        2:
          objects:
            - {name: plain-and-before}
            - {name: plain-and-removed-before}
            - {name: plain-and-removed-after}
            - {name: was-plain-and-comes-after}
            - {name: label-is-no-release, hook: pre-upgrade, metadata: {labels: {release: stable}}}
            - {name: also-of-rollback, hook: "pre-upgrade,pre-rollback"}
            - {name: gains-a-plain-object, hook: pre-rollback, data: {a: one}}
            - {kind: Job, name: expired, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 60}}
            - {kind: Job, name: expired-at-once, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 0}}
            - {kind: Job, name: expired-and-never-cleared, hook: pre-upgrade, deletePolicy: hook-failed, spec: {ttlSecondsAfterFinished: 60}}
            - {kind: Job, name: expired-and-removed, hook: pre-upgrade, deletePolicy: "before-hook-creation,hook-succeeded", spec: {ttlSecondsAfterFinished: 60}}
            - {kind: Job, name: deleted-by-hand, hook: pre-upgrade, spec: {}}
      left-over:
        2:
          objects:
            - {name: plain}
            - {name: same, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
            - {name: lacks-a-key, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
            - {name: plain-and-cleared-before}
            - {name: plain-and-comes-after}
            - {name: was-plain-and-kept}
      failed-job:
        2: {objects: [{kind: Job, name: failed, hook: pre-upgrade}]}
      two-causes:
        2: {objects: [{kind: Job, name: failed, hook: pre-upgrade}, {name: contested, hook: pre-upgrade}]}
      client-side:
        1: {method: csa, objects: [{name: patched, data: {a: one}}]}
      not-ours:
        1: {objects: [{name: never-ran, hook: pre-upgrade}, {name: ran-at-install, hook: pre-install}, {name: newer, hook: pre-install}]}
      of-another-release:
        1: {}
      # The last ten revisions count.
      old-revisions:
        2: {status: superseded, objects: [{name: of-revision-two, hook: pre-upgrade}]}
        3: {status: superseded, objects: [{name: of-revision-three, hook: pre-upgrade}]}
        11: {status: superseded, objects: [{name: of-revision-eleven, hook: pre-upgrade}]}
        12: {}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  # A time's stand-in holds the number of its step, and the adapter compares times as text: this must stay below 10.
  - write: of-helm.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: newer, annotations: {helm.sh/hook: pre-upgrade}}
  - outside: [kubectl, apply, --server-side, --field-manager=helm, --namespace=shop, -f, of-helm.yaml]
  - outside: [kubectl, wait, --for=condition=Failed, job/failed, --namespace=shop]
  - remove: of-helm.yaml
  - remove: of-colleague.yaml
  - remove: cases/revisions.yaml
  - write: cases/objects.yaml
    text: |
      replaced:
        - {name: plain-and-before}
        - {name: plain-and-before, hook: pre-upgrade}
        - {name: plain-and-removed-before}
        - {name: plain-and-removed-before, hook: pre-upgrade, deletePolicy: "before-hook-creation,hook-succeeded"}
        - {name: plain-and-removed-after}
        - {name: plain-and-removed-after, hook: post-upgrade, deletePolicy: "before-hook-creation,hook-succeeded"}
        - {name: was-plain-and-comes-after, hook: post-upgrade, deletePolicy: hook-failed}
        - {name: labelled-with-release, hook: pre-upgrade, metadata: {labels: {release: replaced}}}
        - {name: label-is-no-release, hook: pre-upgrade, metadata: {labels: {release: stable}}}
        - {name: also-of-rollback, hook: "pre-upgrade,pre-rollback"}
        - {name: gains-a-plain-object}
        - {name: gains-a-plain-object, hook: pre-rollback, data: {a: two}}
        - {name: "no%name", hook: pre-delete}
        - {name: "..", hook: pre-delete}
        - {kind: Job, name: expired, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 60}}
        - {kind: Job, name: expired-at-once, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 0}}
        - {kind: Job, name: expired-and-never-cleared, hook: pre-upgrade, deletePolicy: hook-failed, spec: {ttlSecondsAfterFinished: 60}}
        - {kind: Job, name: expired-and-removed, hook: pre-upgrade, deletePolicy: "before-hook-creation,hook-succeeded", spec: {ttlSecondsAfterFinished: 60}}
        - {kind: Job, name: deleted-by-hand, hook: pre-upgrade, spec: {}}
        - {kind: Job, name: will-expire, hook: pre-upgrade, spec: {ttlSecondsAfterFinished: 60}}
      left-over:
        - {name: plain}
        - {name: same, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
        - {name: lacks-a-key, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
        - {name: plain-and-cleared-before}
        - {name: plain-and-cleared-before, hook: pre-upgrade, deletePolicy: hook-succeeded}
        - {name: plain-and-comes-after}
        - {name: plain-and-comes-after, hook: post-upgrade, deletePolicy: hook-failed}
        - {name: was-plain-and-kept, hook: pre-upgrade, deletePolicy: hook-failed, metadata: {annotations: {helm.sh/resource-policy: keep}}}
        - {name: handed-over, hook: pre-upgrade, deletePolicy: hook-failed}
      failed-job: [{kind: Job, name: failed, hook: pre-upgrade, deletePolicy: hook-failed}]
      # The reason names only the objects that have the same cause as the first.
      two-causes:
        - {kind: Job, name: failed, hook: pre-upgrade, deletePolicy: hook-failed}
        - {name: contested, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
      client-side:
        - {name: patched, data: {a: one}}
        - {name: made-twice, hook: "pre-upgrade,post-upgrade", deletePolicy: hook-failed}
        - {name: only-after, hook: post-upgrade, deletePolicy: hook-failed}
        - {name: cleared-between, hook: "pre-upgrade,post-upgrade", deletePolicy: hook-succeeded}
      not-ours:
        - {name: never-ran, hook: pre-upgrade}
        - {name: ran-at-install, hook: pre-upgrade}
        - {name: newer, hook: pre-upgrade}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: labelled-in-no-namespace, hook: pre-upgrade, metadata: {labels: {release: not-ours}}}
        - {name: not-made-as-a-hook, hook: pre-upgrade, metadata: {labels: {release: not-ours}}}
      of-another-release: [{name: plain, hook: pre-upgrade}]
      first-install:
        - {name: labelled, hook: pre-install, metadata: {labels: {release: first-install}}}
        - {name: never-ran, hook: pre-install}
      # An uninstall after a failure would delete the object of this hook. Only an upgrade would run the Job again.
      with-delete-hook:
        - {name: never-ran, hook: pre-delete}
        - {name: same, hook: pre-upgrade}
        - {kind: Job, name: seed, hook: pre-install, deletePolicy: hook-failed}
        - {kind: PersistentVolumeClaim, name: data, hook: pre-install}
        - {kind: PersistentVolume, name: volume, hook: "pre-install,pre-upgrade"}
      old-revisions:
        - {name: of-revision-two, hook: pre-upgrade}
        - {name: of-revision-three, hook: pre-upgrade}
        - {name: of-revision-eleven, hook: pre-upgrade}
  - preview: recorded

description: >-
  Each deploy fails, or ends otherwise than its row, in the way that its release is named after. The result lists what is
  left in the cluster. The stacks have different time limits, from which helm's own follows.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - {path: cases, name: rolled-back, tool: helm, deployTimeout: 20, options: {release: rolled-back, namespace: shop, chart: ./, timeout: 3}}
  - {path: cases, name: not-rolled-back, tool: helm, deployTimeout: 10, options: {release: not-rolled-back, namespace: shop, chart: ./, rollback: false}}
  - {path: cases, name: rollback-fails, tool: helm, deployTimeout: 9, options: {release: rollback-fails, namespace: shop, chart: ./, timeout: 8}}
  - {path: cases, name: uninstall-fails, tool: helm, deployTimeout: 3, options: {release: uninstall-fails, namespace: fresh, chart: ./, timeout: 4, createNamespace: true}}
  - {path: cases, name: unknown-error, tool: helm, deployTimeout: 30, options: {release: unknown-error, namespace: shop, chart: ./, createNamespace: true}}
  - {path: cases, name: collected, tool: helm, deployTimeout: 1, options: {release: collected, namespace: shop, chart: ./, wait: false}}
  - {path: cases, name: handed-over-hook, tool: helm, deployTimeout: 6, options: {release: handed-over-hook, namespace: shop, chart: ./, timeout: 5}}
  - {path: cases, name: unknown-field, tool: helm, deployTimeout: 1, options: {release: unknown-field, namespace: shop, chart: ./}}
steps:
  - write: cases/objects.yaml
    text: |
      shared:
        - &web
          replicas: 0
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
      # The cluster refuses every name with a capital letter.
      rolled-back:
        - {only: install, name: put-back, data: {a: one}}
        - {only: upgrade, name: put-back, data: {a: two}}
        - {only: install, name: made-anew}
        - {only: upgrade, name: taken-away}
        - {only: install, kind: Deployment, name: counts-its-rollouts, spec: *web}
        - {only: upgrade, kind: Deployment, name: counts-its-rollouts, spec: {<<: *web, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:2"}]}}}}
        - {only: upgrade, name: hook-stays, hook: pre-upgrade}
        - {only: upgrade, name: Refused, hook: post-upgrade}
      not-rolled-back:
        - {name: unchanged}
        - {only: install, name: changed, data: {a: one}}
        - {only: upgrade, name: changed, data: {a: two}}
        - {only: install, name: labelled}
        - {only: upgrade, name: labelled, metadata: {labels: {a: one}}}
        - {only: install, name: annotated}
        - {only: upgrade, name: annotated, metadata: {annotations: {a: one}}}
        - {only: install, name: deleted}
        - {only: install, name: being-deleted, metadata: {finalizers: [example.com/hold]}}
        - {only: upgrade, name: made}
        - {only: upgrade, name: Refused, hook: post-upgrade}
      rollback-fails:
        - {kind: StatefulSet, name: database, spec: *web}
        - {name: Refused, hook: pre-rollback}
        - {only: upgrade, kind: Service, name: Refused}
      uninstall-fails:
        - {name: stays}
        - {name: Refused, hook: pre-delete}
        - {kind: Service, name: Refused}
      unknown-error: [{kind: ComponentStatus, name: read-only}]
      # The garbage collector deletes an object whose owner does not exist.
      collected:
        - {only: install, name: held, metadata: {finalizers: [example.com/hold]}}
        - {name: was-being-deleted, metadata: {finalizers: [example.com/hold]}}
        - {only: upgrade, name: gone, metadata: {ownerReferences: &nobody [{apiVersion: v1, kind: ConfigMap, name: nobody, uid: nobody}]}}
        - {only: upgrade, name: going, metadata: {finalizers: [example.com/hold], ownerReferences: *nobody}}
        - only: upgrade
          kind: Job
          name: may-go
          metadata: {ownerReferences: *nobody}
          spec: {ttlSecondsAfterFinished: 0, suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: work, image: "work:1"}]}}}
      # Helm 4 applies the hook over the object. Helm 3 would fail on it.
      handed-over-hook:
        - {name: plain}
        - {only: upgrade, name: handed-over, hook: pre-upgrade, deletePolicy: hook-failed, data: {a: one}}
      # Helm 3 has the cluster drop the field. Helm 4 fails on it.
      unknown-field:
        - {only: install, name: misspelt}
        - {only: upgrade, name: misspelt, dta: {a: one}}
  - outside: [helm, install, rolled-back, ./cases, --namespace=shop]
  - outside: [helm, install, not-rolled-back, ./cases, --namespace=shop]
  - outside: [helm, install, rollback-fails, ./cases, --namespace=shop]
  - outside: [helm, install, collected, ./cases, --namespace=shop]
  - outside: [helm, install, handed-over-hook, ./cases, --namespace=shop]
  - outside: [helm, install, unknown-field, ./cases, --namespace=shop]
  - outside: [kubectl, delete, configmap/was-being-deleted, --namespace=shop, --wait=false]
  - write: by-hand.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: handed-over, annotations: {meta.helm.sh/release-name: handed-over-hook, meta.helm.sh/release-namespace: shop}}
  - outside: [kubectl, create, --namespace=shop, -f, by-hand.yaml]
  - deploy: recorded
    parallel: true

description: >-
  Each release has another history, and is named after it. If helm would refuse it, the reason names a way out that
  deletes nothing. Otherwise the row says what the deploy starts from.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
stacks:
  - {path: cases, name: uninstalled, tool: helm, options: {release: uninstalled, namespace: shop, chart: ./}}
  - {path: cases, name: uninstalled-after-nine, tool: helm, options: {release: uninstalled-after-nine, namespace: shop, chart: ./}}
  - {path: cases, name: uninstalling, tool: helm, options: {release: uninstalling, namespace: shop, chart: ./, ignoreDifferences: [{kind: ConfigMap, paths: [data.a]}]}}
  - {path: cases, name: rollback-cut-off, tool: helm, options: {release: rollback-cut-off, namespace: shop, chart: ./}}
  - {path: cases, name: upgrade-added, tool: helm, options: {release: upgrade-added, namespace: shop, chart: ./}}
  - {path: cases, name: upgrade-swapped, tool: helm, options: {release: upgrade-swapped, namespace: shop, chart: ./}}
  - {path: cases, name: upgrade-migrates, tool: helm, options: {release: upgrade-migrates, namespace: shop, chart: ./}}
  - {path: cases, name: upgrade-with-ignored-fields, tool: helm, options: {release: upgrade-with-ignored-fields, namespace: shop, chart: ./, ignoreDifferences: [{kind: ConfigMap, paths: [data.a]}]}}
  - {path: cases, name: install-cut-off, tool: helm, options: {release: install-cut-off, namespace: shop, chart: ./}}
  - {path: cases, name: install-with-rollback-hook, tool: helm, options: {release: install-with-rollback-hook, namespace: shop, chart: ./}}
  - {path: cases, name: unknown-status, tool: helm, options: {release: unknown-status, namespace: shop, chart: ./}}
  - {path: cases, name: superseded, tool: helm, options: {release: superseded, namespace: shop, chart: ./}}
  - {path: cases, name: install-failed, tool: helm, options: {release: install-failed, namespace: shop, chart: ./}}
  - {path: cases, name: rollback-failed, tool: helm, options: {release: rollback-failed, namespace: shop, chart: ./}}
  - {path: cases, name: next-revision-damaged, tool: helm, options: {release: next-revision-damaged, namespace: shop, chart: ./}}
  - {path: cases, name: manifest-is-no-yaml, tool: helm, options: {release: manifest-is-no-yaml, namespace: shop, chart: ./}}
  - {path: cases, name: start-is-no-object, tool: helm, options: {release: start-is-no-object, namespace: shop, chart: ./}}
  - {path: cases, name: built-in-version-gone, tool: helm, options: {release: built-in-version-gone, namespace: shop, chart: ./}}
  - {path: cases, name: custom-kind-gone, tool: helm, options: {release: custom-kind-gone, namespace: shop, chart: ./}}
  - {path: cases, name: given-values, tool: helm, options: {release: given-values, namespace: shop, chart: ./, valuesFiles: [first.yaml, second.yaml]}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: made}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-yet-deleted}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-rollback-hook}}
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: data-database-0}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: half-changed}, data: {both: one, start: one, chart: one, left: one}}
        - {apiVersion: v1, kind: Secret, metadata: {name: half-changed}, data: {left: b25l}}
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: made-by-the-failed-revision
            labels: {app.kubernetes.io/managed-by: Helm}
            annotations: {meta.helm.sh/release-name: rollback-failed, meta.helm.sh/release-namespace: shop}
          data: {left: one}
  - outside: [kubectl, create, --field-manager=helm, --namespace=shop, -f, live.yaml]
  - write: cases/revisions.yaml
    text: |
      uninstalled:
        1: {status: uninstalled, objects: [{name: settings}, {name: made}]}
      uninstalled-after-nine:
        9: {status: superseded}
        10: {status: uninstalled}
      uninstalling:
        1: {status: superseded}
        2: {status: uninstalling, objects: [{name: settings}, {name: migrate, hook: "pre-install,pre-upgrade"}]}
      rollback-cut-off:
        1: {status: superseded, objects: [{name: made}, {name: of-a-rollback-hook, hook: pre-upgrade}]}
        2: {status: failed}
        3: {status: pending-rollback, objects: [{name: made}, {name: not-yet-deleted, hook: pre-upgrade}]}
      # Going back would delete what the upgrade has made, and going on deletes nothing.
      upgrade-added:
        1: {status: superseded}
        2: {}
        3: {status: pending-upgrade, objects: [{name: made}, {name: not-yet-made}, {name: seed, hook: pre-install}]}
      # Both directions would delete something.
      upgrade-swapped:
        1: {objects: [{name: not-yet-deleted}, {name: of-a-rollback-hook, hook: pre-rollback}]}
        2:
          status: pending-upgrade
          objects:
            - kind: StatefulSet
              name: database
              spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: [{metadata: {name: data}}]}
      upgrade-migrates:
        1: {}
        2: {status: pending-upgrade, objects: [{name: made}, {name: seed, hook: pre-install}, {name: migrate, hook: pre-upgrade}]}
      upgrade-with-ignored-fields:
        1: {}
        2: {status: pending-upgrade, objects: [{name: settings}]}
      install-cut-off:
        1: {status: pending-install, objects: [{name: made}, {name: migrate, hook: pre-upgrade}]}
      install-with-rollback-hook:
        1: {status: pending-install, objects: [{name: of-a-rollback-hook, hook: pre-rollback}]}
      unknown-status:
        1: {status: unknown}
      superseded:
        1: {status: superseded, objects: [{name: seed, hook: pre-install}]}
      install-failed:
        1:
          status: failed
          objects: [{name: never-made}, {name: never-made-and-dropped}, {name: seed, hook: pre-install}, {name: made}]
      rollback-failed:
        1: {method: csa, objects: [{name: half-changed, data: {both: one, start: one}}, {kind: Secret, name: half-changed}]}
        2: {method: csa, status: superseded}
        3:
          method: csa
          status: failed
          objects:
            - {name: half-changed, data: {both: one, start: one, chart: one, left: one, never-set: one}}
            - {kind: Secret, name: half-changed, data: {left: b25l}}
            - {name: made-by-the-failed-revision, data: {left: one}}
            - {name: made}
            - {name: never-made}
            - {name: of-a-rollback-hook, hook: pre-rollback}
      next-revision-damaged:
        1: {}
        2: {status: failed, damaged: true}
      manifest-is-no-yaml:
        1: {manifest: "# Source: cases/templates/broken.yaml\nkind: [ConfigMap"}
      start-is-no-object:
        1: {manifest: "- an item"}
        2: {status: failed}
      built-in-version-gone:
        1: {objects: [{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, name: budget}]}
      custom-kind-gone:
        1: {objects: [{apiVersion: example.com/v1, kind: Gadget, name: only-a-hook, hook: pre-install}, {kind: Widget, name: gear}]}
      given-values:
        1:
          values: {first: {a: 1}, second: 1, later: 1, lost: {deep: 1}, empty: {}, tokens: {mail: {a: 1}}, plain: {level: 1}}
          objects:
            - {name: levels, data: {level: info}}
            - {kind: Secret, name: tokens, stringData: {mail: CANARY-credentials-mail}}
            - {kind: Secret, name: number-changes, stringData: {pin: 1}}
            - {kind: Secret, name: no-base64-changes, data: {token: "*"}}
            - {name: null-in-place-of-a-map, metadata: {labels: [{a: null}]}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - remove: live.yaml
  # Helm 3 reads only the first document of a values file.
  - {write: cases/first.yaml, text: "first: {a: 1}\n---\nlater: 1\n"}
  - {write: cases/second.yaml, text: "---\nsecond: 1\n"}
  - write: cases/objects.yaml
    text: |
      uninstalled: [{name: settings}]
      superseded: [{name: seed, hook: pre-install}]
      install-failed: [{name: never-made}, {name: seed, hook: pre-install}, {name: made}]
      rollback-failed:
        - {name: half-changed, data: {both: one, chart: one}}
        - {kind: Secret, name: half-changed}
        - {name: made-by-the-failed-revision}
      next-revision-damaged: [{name: settings}]
      built-in-version-gone: [{apiVersion: policy/v1, kind: PodDisruptionBudget, name: budget}]
      custom-kind-gone: [{name: settings}]
      given-values:
        - {name: levels, data: {level: debug}}
        - {kind: Secret, name: tokens, stringData: {mail: CANARY-credentials-mail}}
        - {kind: Secret, name: number-changes, stringData: {pin: "1"}}
        - {kind: Secret, name: no-base64-changes, data: {token: "?"}}
        - {name: null-in-place-of-a-map}
  - preview: recorded

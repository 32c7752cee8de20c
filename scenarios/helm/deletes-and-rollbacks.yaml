description: >-
  What an upgrade deletes, or its rollback would take away, depends on who wrote to the objects. Each release and object
  is named after its case.
example: helm-cases
repository: octo-org/shop
stacks:
  - {path: cases, name: applied-with-ignored-fields, tool: helm, options: {release: applied-with-ignored-fields, namespace: shop, chart: ./, ignoreDifferences: [{kind: ConfigMap, paths: [data.ignored]}]}}
  - {path: cases, name: patched-with-ignored-fields, tool: helm, options: {release: patched-with-ignored-fields, namespace: shop, chart: ./, ignoreDifferences: [{kind: ConfigMap, paths: [data.ignored]}]}}
  - {path: cases, name: patched-with-shared-maps, tool: helm, options: {release: patched-with-shared-maps, namespace: shop, chart: ./}}
  - {path: cases, name: drops-objects, tool: helm, options: {release: drops-objects, namespace: shop, chart: ./}}
  - {path: cases, name: drops-its-namespace, tool: helm, options: {release: drops-its-namespace, namespace: shop, chart: ./}}
  - {path: cases, name: has-only-a-test, tool: helm, options: {release: has-only-a-test, namespace: shop, chart: ./}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-gains-a-map}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-keeps-its-map}, data: {a: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: gains-a-shared-map}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: gains-a-map-of-its-own}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: drops-the-annotations, annotations: {a: one}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: nulls-a-map-it-never-had}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: partly-done-by-hand}, data: {a: one, b: one}}
        - {apiVersion: v1, kind: Secret, metadata: {name: moves-to-string-data}, data: {a: b25l}}
        - {apiVersion: v1, kind: Secret, metadata: {name: drops-string-data}, data: {a: b25l}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-the-failed-revision}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain-and-hook}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: named-like-a-test}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-by-hand, annotations: &dropping {meta.helm.sh/release-name: drops-objects, meta.helm.sh/release-namespace: shop}}}
        - apiVersion: apps/v1
          kind: ReplicaSet
          metadata: {name: drops-its-one-replica}
          spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.29.1"}]}}}
  - outside: [kubectl, create, --field-manager=helm, --namespace=shop, -f, live.yaml]
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: states-the-ignored-key}, data: {a: one, ignored: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-gains-a-map, labels: {a: one}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: still-holds-the-ignored-key}, data: {ignored: one}}
  - outside: [kubectl, apply, --server-side, --field-manager=helm, --namespace=shop, -f, live.yaml]
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-gains-a-map}, data: {ignored: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-gains-a-map}, data: {ignored: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-keeps-its-map}, data: {ignored: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: gains-a-shared-map}, data: {theirs: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: drops-the-annotations, annotations: {theirs: one}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: nulls-a-map-it-never-had}, data: {theirs: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: partly-done-by-hand}, data: {a: two}}
        - {apiVersion: v1, kind: Secret, metadata: {name: moves-to-string-data}, data: {theirs: b25l}}
        - {apiVersion: v1, kind: Secret, metadata: {name: drops-string-data}, data: {theirs: b25l}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: never-marked}, data: {a: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: handed-over, annotations: {meta.helm.sh/release-name: drops-objects, meta.helm.sh/release-namespace: shop}}, data: {a: one}}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, live.yaml]
  - outside: [kubectl, patch, configmap/patched-by-hand, --namespace=shop, '--patch={"data": {"a": "two"}}']
  - remove: live.yaml
  - write: cases/revisions.yaml
    text: |
      applied-with-ignored-fields:
        1:
          objects:
            - {name: states-the-ignored-key, data: {a: one, ignored: one}}
            - {name: applied-gains-a-map}
            - {name: still-holds-the-ignored-key}
            - {name: gone}
            - {name: hook, hook: pre-install, data: {ignored: one}}
      patched-with-ignored-fields:
        1: {method: csa, objects: [{name: patched-gains-a-map}, {name: patched-keeps-its-map, data: {a: one}}]}
      patched-with-shared-maps:
        1:
          method: csa
          objects:
            - {name: gains-a-shared-map}
            - {name: gains-a-map-of-its-own}
            - {name: drops-the-annotations, metadata: {annotations: {a: one}}}
            - {name: nulls-a-map-it-never-had}
            - {name: partly-done-by-hand, data: {a: one, b: one}}
            - {kind: Secret, name: moves-to-string-data, data: {a: b25l}}
            - {kind: Secret, name: drops-string-data, stringData: {a: one}}
            - {apiVersion: apps/v1, kind: ReplicaSet, name: drops-its-one-replica, spec: {replicas: 1}}
      drops-objects:
        1:
          status: failed
          objects:
            - {name: made-by-the-failed-revision}
            - {name: plain-and-hook}
            - {name: plain-and-hook, hook: pre-install}
            - {name: named-like-a-test}
            - {name: patched-by-hand, data: {a: one}}
            - {name: never-marked, data: {a: one}}
            - {name: handed-over, data: {a: one}}
            - kind: StatefulSet
              name: has-no-claim-yet
              spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: [{metadata: {name: data}}]}
      drops-its-namespace:
        1: {objects: [{kind: Namespace, name: shop}]}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - write: cases/objects.yaml
    text: |
      applied-with-ignored-fields:
        - {name: states-the-ignored-key, data: {a: two, ignored: two}, metadata: {annotations: {}}}
        - {name: applied-gains-a-map, data: {a: one}}
        - {name: still-holds-the-ignored-key}
        - {name: gone}
        - {name: hook, hook: pre-install, data: {ignored: two}}
      patched-with-ignored-fields:
        - {name: patched-gains-a-map, data: {a: one}}
        - {name: patched-keeps-its-map, data: {a: two}}
      patched-with-shared-maps:
        - {name: gains-a-shared-map, data: {a: one}}
        - {name: gains-a-map-of-its-own, data: {a: one}}
        - {name: drops-the-annotations}
        - {name: nulls-a-map-it-never-had, data: null}
        - {name: partly-done-by-hand, data: {a: two}}
        - {kind: Secret, name: moves-to-string-data, stringData: {a: one}}
        - {kind: Secret, name: drops-string-data}
        - {apiVersion: apps/v1, kind: ReplicaSet, name: drops-its-one-replica, spec: {}}
      has-only-a-test: [{name: named-like-a-test, hook: test}]
  - preview: recorded
    parallel: true

description: >-
  Objects with every kind of history: made by hand, by helm or by another tool, shared with an operator, or edited. Each
  is named after it. No field of calm.yaml conflicts; each object of contested.yaml has a field that someone else wrote.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: calm.yaml, tool: kubectl, options: {namespace: shop, ignoreDifferences: [{kind: ConfigMap, name: ignored, paths: [data.left, data.unheld]}, {kind: Secret, name: stranded-ignored, paths: [data.c]}]}}
  - {path: contested.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: contested.yaml, name: forced, tool: kubectl, options: {namespace: shop, forceConflicts: true}}
  - {path: new-manager.yaml, tool: kubectl, options: {namespace: shop, prune: true, fieldManager: shop}}
  - {path: own-manager.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  - write: setup/kind.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              subresources: {status: {}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        a: {type: string}
                        b: {type: string}
                        extra: {type: object, x-kubernetes-preserve-unknown-fields: true}
                        parts: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}}}}
            - name: v2
              served: true
              storage: false
              subresources: {status: {}}
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - write: setup/create.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-unchanged}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-changed}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-then-deployed}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-with-more, labels: {old: label}}, data: {a: b, c: d, e: f}}
      - {apiVersion: v1, kind: Service, metadata: {name: created-with-defaults}, spec: {ports: [{port: 80}], publishNotReadyAddresses: true}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: created-and-bound}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}, storageClassName: none}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: created}, spec: {a: a, extra: {protocol: TCP}}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-by-hand}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Gi}}]}}
      - {apiVersion: v1, kind: Secret, metadata: {name: created}, stringData: {a: b, c: d}}
  - write: setup/helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-marks, labels: {app.kubernetes.io/managed-by: Helm, chart: web}}, data: {a: b}}
  - write: setup/script.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-a-script}, data: {a: old, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-a-script-only-labels, labels: {c: d}}}
  - write: setup/team.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-unchanged}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-unchanged-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-with-more}, data: {a: b, c: d}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: empty-map}, spec: {extra: {}}}
  - write: setup/deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-ours}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-then-deployed}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: edited}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: edited-and-shared}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-by-kapp}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-client-side}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-by-argocd}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: same-value-as-operator}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: taken-by-operator}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-managed-fields}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: operator-adds}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-adds}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: newly-stated}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: lost-its-last-field}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-longer-stated}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-longer-stated-and-changed}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-a-script}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-a-script-only-labels}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: filled-map}, data: {}}
      - {apiVersion: v1, kind: Secret, metadata: {name: stranded-one}, stringData: {a: b, c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: stranded-ignored}, stringData: {a: b, c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: patched-before}, stringData: {a: b, c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: patched-after}, stringData: {a: b, c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: stranded-two}, stringData: {a: b, c: d, e: f}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-to-strings}, data: {a: Yg==}, stringData: {c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-shared}, data: {a: Yg==}, stringData: {c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-stays}, data: {a: Yg==, e: Zg==}, stringData: {c: d}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: empty-map}, spec: {extra: {a: a}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: shifted}, spec: {parts: [{name: own, size: 1}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: item-taken}, spec: {parts: [{name: own, size: 1}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: status-at-v2}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: operator-at-v2}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: taken-at-v2}, spec: {a: a}}
      - {apiVersion: example.com/v2, kind: Gear, metadata: {name: ours-at-v2}, spec: {a: a}}
      - {apiVersion: v1, kind: Service, metadata: {name: annotated-in-status, annotations: {a: b}}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-by-operator}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1024Mi}}]}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-and-changed}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1024Mi}}]}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b17eeb0b32db1d41  # the inventory of contested.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'contested.yaml'}
        data:
          objects: |
            {"apiVersion":"batch/v1","kind":"Job","name":"deletes-itself"}
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","name":"deleted"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"deleted"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"edited"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-8a40a61c36dff7c4  # the inventory of own-manager.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'own-manager.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"listed"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-511ae4ed0e3a6cff  # the inventory of new-manager.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'new-manager.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"listed"}
  - write: setup/operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: same-value-as-operator}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: edited-and-shared}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: taken-by-operator}, data: {a: operator}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: operator-adds}, data: {c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: newly-stated}, data: {c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-longer-stated}, data: {c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-longer-stated-and-changed}, data: {c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: filled-map}, data: {c: d}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-shared}, data: {g: aA==}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: shifted}, spec: {parts: [{name: foreign, size: 2}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: item-taken}, spec: {parts: [{name: own, size: 2}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: ours-at-v2}, spec: {b: b}}
      - {apiVersion: example.com/v2, kind: Gear, metadata: {name: operator-at-v2}, spec: {b: b}}
      - {apiVersion: example.com/v2, kind: Gear, metadata: {name: taken-at-v2}, spec: {a: operator}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-by-operator}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Gi}}]}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-and-changed}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 2Gi}}]}}
  - write: setup/team-later.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-adds}, data: {c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored}, data: {left: a, unheld: a}}
  - write: setup/controller.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-a-controller}, data: {a: b, c: d}}
  - write: setup/client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-client-side}, data: {a: by-hand}}
  - write: setup/argocd.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-by-argocd}, data: {a: argocd}}
  - write: setup/again.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: patched-before}, stringData: {a: again, c: d}}
  - write: calm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-unchanged}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-with-more}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-marks}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-a-script}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-a-script-only-labels}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-unchanged}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-unchanged-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-with-more}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-by-kapp}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: operator-adds}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: team-adds}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-longer-stated}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-a-controller}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-ours}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-longer-stated-and-changed}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: newly-stated}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored}, data: {a: b, unheld: a}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: filled-map}, data: {}}
      - {apiVersion: v1, kind: Service, metadata: {name: created-with-defaults}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: created-and-bound}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: created}, spec: {a: a}}
      - {apiVersion: v1, kind: Secret, metadata: {name: created}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: stranded-one}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: stranded-two}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: stranded-ignored}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-to-strings}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-shared}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: data-stays}, data: {a: Yg==}}
      - {apiVersion: v1, kind: Secret, metadata: {name: patched-before}, stringData: {a: new, c: d}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: empty-map}, spec: {extra: {a: new}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: shifted}, spec: {parts: [{name: new}, {name: own, size: 1}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: status-at-v2}, spec: {a: new}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: operator-at-v2}, spec: {a: new}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: ours-at-v2}, spec: {a: new}}
  - write: contested.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: edited}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: edited-and-shared}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-client-side}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: applied-by-argocd}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: taken-by-operator}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: lost-its-last-field}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: deleted}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-changed}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: created-then-deployed}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: same-value-as-operator}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-managed-fields}, data: {a: new}}
      - {apiVersion: v1, kind: Secret, metadata: {name: patched-after}, stringData: {a: b, c: d}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: item-taken}, spec: {parts: [{name: own, size: 1}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: taken-at-v2}, spec: {a: a}}
      - {apiVersion: v1, kind: Service, metadata: {name: annotated-in-status, annotations: {a: b}}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-by-operator}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1024Mi}}]}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-by-hand}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1024Mi}}]}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: respelled-and-changed}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1024Mi}}]}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: deleted, labels: {a: b}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: deletes-itself}, spec: {ttlSecondsAfterFinished: 60, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'web:1'}]}}}}
  # An object that the inventory lists is no takeover, unless the stack has a new field manager.
  - write: own-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed}, data: {a: new}}
  - write: new-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed}, data: {a: new}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, setup/kind.yaml]
  - outside: [kubectl, create, -nshop, -f, setup/create.yaml]
  - outside: [kubectl, create, -nshop, --field-manager=helm, -f, setup/helm.yaml]
  - outside: [kubectl, create, -nshop, --field-manager=script, -f, setup/script.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=team, -f, setup/team.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --force-conflicts, -f, setup/deployed.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --force-conflicts, --field-manager=operator, -f, setup/operator.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=team, -f, setup/team-later.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=kube-controller-manager, -f, setup/controller.yaml]
  - outside: [kubectl, apply, -nshop, -f, setup/client-side.yaml]
  - outside: [kubectl, apply, -nshop, --field-manager=argocd-controller, -f, setup/argocd.yaml]
  - outside: [kubectl, patch, cm/edited, cm/edited-and-shared, cm/lost-its-last-field, secret/patched-before, secret/patched-after, -nshop, '-p={"data": {"a": "aGFuZA=="}}']
  - outside: [kubectl, patch, cm/patched-by-kapp, -nshop, --field-manager=kapp, '-p={"data": {"c": "d"}}']
  - outside: [kubectl, patch, cm/no-managed-fields, -nshop, '-p={"metadata": {"managedFields": [{}]}}']
  - outside: [kubectl, patch, gears.v2.example.com/status-at-v2, -nshop, --subresource=status, --field-manager=operator, --type=merge, '-p={"status": {"a": "b"}}']
  - outside: [kubectl, patch, svc/annotated-in-status, -nshop, --subresource=status, --field-manager=operator, '-p={"metadata": {"annotations": {"a": "operator"}}}']
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, setup/again.yaml]
  - remove: setup
  - drift: recorded

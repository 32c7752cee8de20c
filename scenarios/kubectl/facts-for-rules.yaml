description: >-
  protect sees what a delete or a scale-down takes along. autoDeploy leaves a first deploy, a Job, an object that was
  deleted by hand, a create that can't be told from one, and the takeover of an unchanged object.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: data.yaml, tool: kubectl, options: {prune: true}, protect: [Secret, PersistentVolumeClaim]}
  - {path: client-side.yaml, tool: kubectl, options: {namespace: shop}, protect: [PersistentVolumeClaim]}
  - {path: takeover.yaml, tool: kubectl, options: {namespace: shop}, autoDeploy: [{op: update}]}
  - {path: qualifies.yaml, tool: kubectl, options: {namespace: shop}, autoDeploy: [{op: update}]}
  - {path: first.yaml, tool: kubectl, options: {namespace: shop}, autoDeploy: [{op: create, type: "*"}]}
  - {path: job.yaml, tool: kubectl, options: {namespace: shop, prune: true}, autoDeploy: [{op: create, type: "*"}]}
  - {path: deleted.yaml, tool: kubectl, options: {namespace: shop, prune: true}, autoDeploy: [{op: create, type: "*"}]}
  - {path: no-prune.yaml, tool: kubectl, options: {namespace: shop}, autoDeploy: [{op: create, type: "*"}]}
steps:
  - write: data.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: leaving, labels: {a: b}}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: shop}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: shop}
        spec:
          replicas: 1
          persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
          selector: {matchLabels: {app: db}}
          template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: a}]}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
  - {write: qualifies.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: qualifies}, data: {a: old}}\n"}
  - {write: first.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: first}, data: {a: b}}\n"}
  - {write: job.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: job}, data: {a: b}}\n"}
  - {write: deleted.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: deleted}, data: {a: b}}\n"}
  - {write: no-prune.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: no-prune}, data: {a: b}}\n"}
  - {write: takeover.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: takeover}, data: {a: old}}\n"}
  - {write: client-side.yaml, text: "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-old-1}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}\n"}
  - deploy: arranged
  - write: client-side.yaml
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: old}
      spec:
        replicas: 2
        persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
        selector: {matchLabels: {app: old}}
        template: {metadata: {labels: {app: old}}, spec: {containers: [{name: a, image: a}]}}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
  - outside: [kubectl, apply, --filename=client-side.yaml, --namespace=shop]
  - {edit: client-side.yaml, old: "  replicas: 2\n", new: ""}
  - outside: [kubectl, create, configmap, theirs, --from-literal=a=b, --namespace=shop]
  - {edit: takeover.yaml, old: "old}}\n", new: "new}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}, data: {a: b}}\n"}
  - outside: [kubectl, delete, configmap, first, deleted, --namespace=shop]
  - outside: [kubectl, create, secret, generic, by-hand, --namespace=leaving]
  - {edit: data.yaml, old: "- {apiVersion: v1, kind: Namespace, metadata: {name: leaving, labels: {a: b}}}\n", new: ""}
  - {edit: data.yaml, old: "replicas: 1", new: "replicas: 0"}
  - {edit: qualifies.yaml, old: old, new: new}
  - edit: job.yaml
    old: "}}\n"
    new: |
      }}
      ---
      {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
  - {edit: no-prune.yaml, old: "}}\n", new: "}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: new}}\n"}
  - preview: recorded

description: >-
  StatefulSets are dropped or scaled down. The row names the volume claims that their retention policy deletes.
example: helm-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: cases, tool: helm, options: {release: cases, namespace: shop, chart: ./}}
steps:
  - write: volumes.yaml
    text: |
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: data-dropped-0}
      spec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        capacity: {storage: 1Gi}
        hostPath: {path: /srv/data-dropped-0}
        claimRef: {namespace: shop, name: data-dropped-0}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: data-retained-0}
      spec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        capacity: {storage: 1Gi}
        hostPath: {path: /srv/data-retained-0}
        claimRef: {namespace: shop, name: data-retained-0}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: data-scaled-5}
      spec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        capacity: {storage: 1Gi}
        hostPath: {path: /srv/data-scaled-5}
        claimRef: {namespace: shop, name: data-scaled-5}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: data-scaled-6}
      spec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        capacity: {storage: 1Gi}
        hostPath: {path: /srv/data-scaled-6}
        claimRef: {namespace: shop, name: data-scaled-6}
  - outside: [kubectl, apply, -f, volumes.yaml]
  - write: cases/Chart.yaml
    text: "{apiVersion: v2, name: cases, version: 1.0.0}"
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: dropped}
      spec:
        persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        selector: {matchLabels: {app: dropped}}
        template:
          metadata: {labels: {app: dropped}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: retained}
      spec:
        replicas: 1
        persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        selector: {matchLabels: {app: retained}}
        template:
          metadata: {labels: {app: retained}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: scaled}
      spec:
        replicas: 2
        ordinals: {start: 5}
        podManagementPolicy: Parallel
        persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        selector: {matchLabels: {app: scaled}}
        template:
          metadata: {labels: {app: scaled}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - write: cases/templates/objects.yaml
    text: |
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: scaled}
      spec:
        replicas: 1
        ordinals: {start: 5}
        podManagementPolicy: Parallel
        persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        selector: {matchLabels: {app: scaled}}
        template:
          metadata: {labels: {app: scaled}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
  - preview: recorded

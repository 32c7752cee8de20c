description: >-
  Owners that left the manifests are kept for dependents that stay, and protect sees the claims and volumes that a delete
  takes along. The user ann may list neither pods nor anything outside the namespace but volumes.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: owners.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: data.yaml, tool: kubectl, options: {namespace: shop, prune: true}, protect: [Secret]}
  - {path: renamed.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  - edit: sluiceway.yaml
    old: "stacks:"
    new: "formerRepositories: [octo-org/old-shop]\nstacks:"
  # Controllers adopt what their selectors match. An owner of an unknown kind is one that is not deleted.
  - write: setup/dependents.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: chain, labels: {app: chain}}, spec: &pod {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: drops-owner, labels: {app: drops}, ownerReferences: &other [{apiVersion: example.com/v1, kind: Unknown, name: a, uid: other}]}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: keeps-owner, labels: {app: keeps}, ownerReferences: *other}, spec: *pod}
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Cluster, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - &claim {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0}, spec: &storage {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
      - {<<: *claim, metadata: {name: data-db-1}, spec: {<<: *storage, volumeName: retained}}
      - {<<: *claim, metadata: {name: data-db-2}, spec: {<<: *storage, volumeName: deleted}}
      - {<<: *claim, metadata: {name: data-db-2-copy}}
      - {<<: *claim, metadata: {name: data-db-3}}
      - {apiVersion: v1, kind: PersistentVolume, metadata: {name: retained}, spec: &volume {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/a}}}
      - {apiVersion: v1, kind: PersistentVolume, metadata: {name: deleted}, spec: {<<: *volume, persistentVolumeReclaimPolicy: Delete}}
  - write: setup/client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: client-side-drops-owner, labels: {app: client-side-drops}, ownerReferences: &other [{apiVersion: example.com/v1, kind: Unknown, name: a, uid: other}]}, spec: &pod {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: client-side-keeps-owner, labels: {app: client-side-keeps, dropped: a}, ownerReferences: *other}, spec: *pod}
  - write: setup/owners.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: kept-owner, labels: {app: chain}}, spec: &chain {selector: {matchLabels: {app: chain}}, template: {metadata: {labels: {app: chain}}, spec: &pod {containers: [{name: a, image: a}]}}}}
      - {apiVersion: apps/v1, kind: Deployment, metadata: {name: kept-owner-of-owner}, spec: {<<: *chain, paused: true}}
      - {apiVersion: v1, kind: ReplicationController, metadata: {name: kept-last-owner}, spec: {template: {metadata: {labels: {app: drops}}, spec: *pod}}}
      - {apiVersion: v1, kind: ReplicationController, metadata: {name: kept-last-of-client-side}, spec: {template: {metadata: {labels: {app: client-side-drops}}, spec: *pod}}}
      - {apiVersion: v1, kind: ReplicationController, metadata: {name: goes-second-owner}, spec: {template: {metadata: {labels: {app: keeps}}, spec: *pod}}}
      - {apiVersion: v1, kind: ReplicationController, metadata: {name: goes-second-of-client-side}, spec: {template: {metadata: {labels: {app: client-side-keeps}}, spec: *pod}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed-with-namespace}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c7c0141c62a747ce  # the inventory of owners.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'owners.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"Deployment","name":"kept-owner-of-owner"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"kept-owner"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"listed-with-namespace"}
            {"apiVersion":"v1","kind":"ReplicationController","name":"goes-second-of-client-side"}
            {"apiVersion":"v1","kind":"ReplicationController","name":"goes-second-owner"}
            {"apiVersion":"v1","kind":"ReplicationController","name":"kept-last-of-client-side"}
            {"apiVersion":"v1","kind":"ReplicationController","name":"kept-last-owner"}
      # Its replicas are 1 and 2. Without its account it gets no pods, so nothing writes an owner into its claims.
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: 2
          ordinals: {start: 1}
          persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
          selector: {matchLabels: {app: db}}
          template: {metadata: {labels: {app: db}}, spec: {<<: *pod, serviceAccountName: missing}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: may-own-anything, labels: {a: b}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-5b9137863dad3132  # the inventory of data.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'data.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"StatefulSet","name":"db"}
            {"apiVersion":"example.com/v1","kind":"Gear","name":"may-own-anything"}
      # The stack has only an inventory under the former name, so no other is searched for.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-ba8132f5ddefd98d  # the inventory of renamed.yaml in octo-org/old-shop
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'renamed.yaml', sluiceway.dev/prune: disabled}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: ['', apps], resources: [configmaps, statefulsets, persistentvolumeclaims], verbs: [get, create, patch]}, {apiGroups: [''], resources: [persistentvolumeclaims], verbs: [list]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: &ann [{kind: User, name: ann}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: ann}, rules: [{apiGroups: [example.com], resources: [gears], verbs: [get]}, {apiGroups: [''], resources: [persistentvolumes], verbs: [list]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ann}, roleRef: {kind: ClusterRole, name: ann}, subjects: *ann}
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup/dependents.yaml]
  - outside: [kubectl, apply, --validate=false, -nshop, -f, setup/client-side.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup/owners.yaml]
  - remove: setup
  - write: owners.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: chain, labels: {app: chain}}, spec: &pod {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: drops-owner, labels: {app: drops}}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: keeps-owner, labels: {app: keeps, new: a}, ownerReferences: &other [{apiVersion: example.com/v1, kind: Unknown, name: a, uid: other}]}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: client-side-drops-owner, labels: {app: client-side-drops}}, spec: *pod}
      - {apiVersion: v1, kind: Pod, metadata: {name: client-side-keeps-owner, labels: {app: client-side-keeps}, ownerReferences: *other}, spec: *pod}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed-with-namespace}, data: {a: b}}
  - {write: data.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}\n"}
  - {write: renamed.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}\n"}
  - {preview: recorded, name: owners, stack: owners.yaml}
  - {preview: recorded, name: data, stack: data.yaml, user: ann}
  - {preview: recorded, name: renamed, stack: renamed.yaml}

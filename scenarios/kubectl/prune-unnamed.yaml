description: >-
  Rare cases of pruning and of a destroy, in a repository without a name. The user ann may read ConfigMaps by name, but
  not the key of the seals, and may delete only the one named allowed.
example: kubernetes-basic
repository: ''
namespaces: [shop, spare]
showInternals: true
steps:
  - write: sluiceway.yaml
    text: |
      formerRepositories: [octo-org/old-shop]
      stacks:
        - {path: main.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}, set: {UNKNOWN_TO_OTHERS: a}}
        - {path: in-sync.yaml, tool: kubectl, options: &prune {namespace: shop, prune: true}}
        - {path: denied.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
        - {path: neighbour.yaml, tool: kubectl}
        - {path: two-inventories, tool: kubectl, destroy: true, options: *prune}
        - {path: release-unreadable, tool: kubectl, destroy: true, options: *prune}
        - {path: no-key, tool: kubectl, destroy: true, options: *prune, deployTimeout: 10}
  - write: setup/first.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &kind {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: configmaps.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: ConfigMap, plural: configmaps}, versions: [{name: v1, served: true, storage: false, schema: &any {openAPIV3Schema: {type: object}}}, {name: v2, served: true, storage: true, schema: *any}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: gains-owner, labels: {app: gains}}, spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
  - write: setup/second.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ReplicationController, metadata: {name: kept-only-owner-so-far}, spec: {template: {metadata: {labels: {app: gains}}, spec: {containers: [{name: a, image: a}]}}}}
      # No generator makes this kind. Its version goes while kubectl has it cached.
      - {apiVersion: example.com/v1, kind: ConfigMap, metadata: {name: goes-2222222222, labels: {a: b}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-listed-elsewhere}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-for-neighbour}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-read-by-old-pods}, data: {a: b}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: scaled-down}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {serviceAccountName: missing, containers: [{name: a, image: a, envFrom: [configMapRef: {name: goes-read-by-old-pods}]}]}}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-076b65576749a3e6  # the inventory of main.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'main.yaml'}
        data:
          objects: |
            {"apiVersion":"example.com/v1","kind":"ConfigMap","name":"goes-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-listed-elsewhere"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-read-by-old-pods"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-for-neighbour"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"shop"}
            {"apiVersion":"v1","kind":"ReplicationController","name":"kept-only-owner-so-far"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-8e846d405b0b571e  # the inventory of removed-stack
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'removed-stack'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-for-inventory"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"spare","name":"goes-listed-elsewhere"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-0123456789abcdef-is-no-inventory, labels: {app.kubernetes.io/managed-by: sluiceway}}}
      - {apiVersion: batch/v1, kind: CronJob, metadata: {name: reader}, spec: {schedule: '@yearly', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a, envFrom: [configMapRef: {name: read-2222222222}]}]}}}}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: read-2222222222}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-8dbbfb9487cceed0  # the inventory of in-sync.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'in-sync.yaml'}
        data:
          objects: |
            {"apiVersion":"batch/v1","kind":"CronJob","name":"reader"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"read-2222222222"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unread-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: undeletable}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a72d5cb317e632a  # the inventory of denied.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'denied.yaml'}
        data:
          objects: |
            {"apiVersion":"batch/v1","kind":"CronJob","name":"reader"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"read-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"undeletable"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"unread-2222222222"}
      - {apiVersion: v1, kind: Secret, metadata: {name: masked}, stringData: {a: CANARY-credentials-destroyed}}
      - {apiVersion: v1, kind: Namespace, metadata: {name: spare, labels: {a: b}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-for-inventory}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-34b85fd558ec57b8  # the inventory of two-inventories
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'two-inventories'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-for-inventory"}
            {"apiVersion":"v1","kind":"Namespace","name":"spare"}
            {"apiVersion":"v1","kind":"Secret","name":"masked"}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-41f429287c94b583  # the inventory of two-inventories in octo-org/old-shop
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'two-inventories'}
        data:
          objects: |
            {"apiVersion":"gone.example.com/v1","kind":"Gear","name":"a"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: of-a-release, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-5c8b74000925a352  # the inventory of release-unreadable
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'release-unreadable'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"of-a-release"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: allowed}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-40e83a32f71250ab  # the inventory of no-key
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'no-key'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"allowed"}
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: ann}
        rules:
          - {apiGroups: [batch], resources: [cronjobs], verbs: [get, patch]}
          - {apiGroups: [''], resources: [configmaps], verbs: [delete], resourceNames: [allowed]}
          - apiGroups: ['']
            resources: [configmaps]
            verbs: [get, patch]
            # The last six are the inventories of three stacks, under both names of the repository.
            resourceNames: [allowed, of-a-release, read-2222222222, unread-2222222222, undeletable, sluiceway-4a72d5cb317e632a, sluiceway-33c697182901ce31, sluiceway-40e83a32f71250ab, sluiceway-10b61e0152420041, sluiceway-5c8b74000925a352, sluiceway-bcf3703f71b67d84]
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup/first.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup/second.yaml]
  - remove: setup
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: gains-owner, labels: {app: gains}, ownerReferences: [{apiVersion: example.com/v1, kind: Unknown, name: '${UNKNOWN_TO_OTHERS}', uid: other}]}, spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}}
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: scaled-down}, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {serviceAccountName: missing, containers: [{name: a, image: a}]}}}}
  - write: in-sync.yaml
    text: &reader |
      {apiVersion: batch/v1, kind: CronJob, metadata: {name: reader}, spec: {schedule: '@yearly', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a, envFrom: [configMapRef: {name: read-2222222222}]}]}}}}}}
  - {write: denied.yaml, text: *reader}
  - {write: neighbour.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: kept-for-neighbour, namespace: shop}}\n"}
  - preview: recorded
    name: main
    stack: main.yaml
    meanwhile:
      - outside: [kubectl, patch, crd/configmaps.example.com, --type=json, '-p=[{op: replace, path: /spec/versions/0/served, value: false}]']
        before: prune.yaml
  - {preview: recorded, name: in-sync, stack: in-sync.yaml}
  - {deploy: recorded, name: kept-and-denied, stack: denied.yaml, user: ann, wait: false}
  - {preview: recorded, name: two-inventories, stack: two-inventories}
  - {preview: recorded, name: release-unreadable, stack: release-unreadable, user: ann}
  - {preview: recorded, name: no-key, stack: no-key, user: ann}
  - deploy: recorded
    name: unreadable-after-delete
    stack: no-key
    user: ann
    meanwhile: [{outside: [kubectl, delete, rolebinding/ann, -nshop], after: kubectl delete}]

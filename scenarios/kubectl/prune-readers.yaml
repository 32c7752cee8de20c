description: >-
  Generated ConfigMaps leave the manifests while pods read them. Each is named after its reader. The user ann may list
  the pods of default, and not those of shop. The pods are bound to a node without a kubelet, so they never start.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: quick.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: only-deletes.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: patient.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
  - {path: blind.yaml, tool: kubectl, options: {prune: true, wait: true}}
  - {path: blind-behind.yaml, tool: kubectl, options: {prune: true}}
  - {path: late-reader.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
  - {path: scaled.yaml, tool: kubectl, options: {prune: true, wait: true}}
  - {path: leaving.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true, allowEmpty: true}}
steps:
  - write: setup/older.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Node, metadata: {name: idle}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: by-age-5555555555}, data: {a: b}}
  - write: setup/shop.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: ['', apps], resources: [configmaps, deployments, replicasets, statefulsets], verbs: ['*']}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: bob}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: bob}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader}
        spec: &pod
          nodeName: idle
          automountServiceAccountToken: false
          terminationGracePeriodSeconds: 0
          containers:
            - name: main
              image: web:1
              envFrom: [configMapRef: {name: bare-pod-2222222222}, configMapRef: {name: bare-pod-4444444444}, configMapRef: {name: bare-pod-5555555555}]
      - apiVersion: v1
        kind: Pod
        metadata: {name: terminating, finalizers: [example.com/hold]}
        spec: {<<: *pod, containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: terminating-pod-2222222222}]}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: pruned}
        spec: {<<: *pod, containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: pruned-pod-2222222222}]}]}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rolled}
        spec:
          selector: {matchLabels: {app: rolled}}
          template:
            metadata: {labels: {app: rolled}}
            spec: {containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: rolled-pod-2222222222}]}], nodeName: idle, automountServiceAccountToken: false, terminationGracePeriodSeconds: 0}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare-pod-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: terminating-pod-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nobody-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain}, data: {a: b}}
      # Of several with one name only the newest waits for its successor's rollout.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: by-age-2222222222}, data: {a: b}}
      # Only a successor of the same kind makes a name in hex a generated one.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-0a1b2c3d}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-with-suffix-0a1b2c3d-x}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c5991d39ef6ff35e  # the inventory of quick.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'quick.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"bare-pod-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"by-age-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"by-age-5555555555"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"hex-0a1b2c3d"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"hex-with-suffix-0a1b2c3d-x"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"terminating-pod-2222222222"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nobody-4444444444}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b92efe3688730a81  # the inventory of only-deletes.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'only-deletes.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-4444444444"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"plain"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: rolled-pod-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare-pod-4444444444}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c03c1cb22c79bdac  # the inventory of patient.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'patient.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"StatefulSet","name":"rolled"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"bare-pod-4444444444"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"rolled-pod-2222222222"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: late-pod-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: pruned-pod-2222222222}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-49a7bbd5acaffe9e  # the inventory of late-reader.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'late-reader.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"late-pod-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"pruned-pod-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"Pod","name":"pruned"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare-pod-5555555555}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-7ba4c0183d445141  # the inventory of leaving.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'leaving.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"bare-pod-5555555555"}
  - write: setup/both.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: ['', apps], resources: [configmaps, pods, replicasets], verbs: ['*']}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: bob}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: bob}]}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: idle-workload-2222222222, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: rolling-workload-2222222222, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nobody-5555555555, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: idle-workload-2222222222}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle, namespace: shop}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: idle-workload-2222222222}]}]}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: idle-workload-2222222222}]}]}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rolling, namespace: shop}
        spec:
          selector: {matchLabels: {app: rolling}}
          template:
            metadata: {labels: {app: rolling}}
            spec: {containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: rolling-workload-2222222222}]}]}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c9df0844cac3e9d0  # the inventory of blind.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'blind.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"idle"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"idle"}
            {"apiVersion":"apps/v1","kind":"StatefulSet","namespace":"shop","name":"rolling"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"idle-workload-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"idle-workload-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"nobody-5555555555"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"rolling-workload-2222222222"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: perhaps-old-pods-2222222222, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nobody-6666666666}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: behind, namespace: shop}
        spec:
          selector: {matchLabels: {app: behind}}
          template:
            metadata: {labels: {app: behind}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b7529ea731e1e5d1  # the inventory of blind-behind.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'blind-behind.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"behind"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-6666666666"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"perhaps-old-pods-2222222222"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: perhaps-old-pods-4444444444, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nobody-7777777777}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: scaled, namespace: shop}
        spec:
          replicas: 0
          selector: {matchLabels: {app: scaled}}
          template:
            metadata: {labels: {app: scaled}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-ba7b833e232a832a  # the inventory of scaled.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'scaled.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"idle"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","namespace":"shop","name":"scaled"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"nobody-7777777777"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"perhaps-old-pods-4444444444"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"stays"}
  - write: quick.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: by-age-9999999999}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: hex-with-suffix-9f8e7d6c}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: hex-9f8e7d6c}, stringData: {a: b}}
  - write: only-deletes.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: patient.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rolled}
        spec:
          selector: {matchLabels: {app: rolled}}
          template:
            metadata: {labels: {app: rolled}}
            spec: {containers: [{name: main, image: 'web:1'}], nodeName: idle, automountServiceAccountToken: false, terminationGracePeriodSeconds: 0}
  - write: blind.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle, namespace: shop}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: rolling, namespace: shop}
        spec:
          selector: {matchLabels: {app: rolling}}
          template:
            metadata: {labels: {app: rolling}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: blind-behind.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: behind, namespace: shop}
        spec:
          selector: {matchLabels: {app: behind}}
          template:
            metadata: {labels: {app: behind}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: late-reader.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: scaled.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays, namespace: shop}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: scaled, namespace: shop}
        spec:
          replicas: 0
          selector: {matchLabels: {app: scaled}}
          template:
            metadata: {labels: {app: scaled}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: leaving.yaml
    text: |
      # Nothing is left.
  - write: late-pod.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: late}
      spec:
        nodeName: idle
        automountServiceAccountToken: false
        containers: [{name: main, image: 'web:1', envFrom: [configMapRef: {name: late-pod-2222222222}]}]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/older.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/shop.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup/both.yaml]
  - outside: [kubectl, delete, pod/terminating, -nshop, --wait=false]
  - remove: setup
  - {preview: recorded, name: quick, stack: quick.yaml}
  - {preview: recorded, name: only-deletes, stack: only-deletes.yaml}
  - {preview: recorded, name: patient, stack: patient.yaml}
  - {preview: recorded, name: blind, stack: blind.yaml, user: ann}
  - {preview: recorded, name: blind-behind, stack: blind-behind.yaml, user: ann}
  - deploy: recorded
    name: denied-after-the-wait
    stack: scaled.yaml
    user: bob
    meanwhile:
      - {outside: [kubectl, delete, rolebinding/bob, -nshop], after: kubectl apply, before: get pods}
  - deploy: recorded
    name: scaled-after-the-wait
    stack: scaled.yaml
    user: ann
    meanwhile:
      - {outside: [kubectl, scale, replicaset/scaled, -nshop, --replicas=1], after: kubectl apply, before: get pods}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --validate=false, -f, scaled.yaml]
  - {deploy: recorded, name: no-wait, stack: scaled.yaml, user: ann, wait: false}
  - {deploy: recorded, name: whole-stack-goes, stack: leaving.yaml}
  - deploy: recorded
    name: late-reader
    stack: late-reader.yaml
    meanwhile:
      - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, late-pod.yaml]
  - outside: [kubectl, delete, node/idle]

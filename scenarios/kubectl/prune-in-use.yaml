description: >-
  ConfigMaps, Secrets and claims leave the manifests while workloads refer to them, or did so far: in a stack that
  does not wait, in one that does, and in one that goes as a whole.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: quick.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: patient.yaml, tool: kubectl, options: {namespace: shop, prune: true, wait: true}}
  - {path: leaving.yaml, tool: kubectl, options: {namespace: shop, prune: true, allowEmpty: true}}
steps:
  # Of conf the older one is in use. No workload reads page, so its newer one counts as in use.
  - write: older.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-4444444444}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: page-4444444444}, data: {a: b}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, older.yaml]
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: page-2222222222}, data: {a: b}}
      # Generated, without a successor; patient.yaml has the second one now.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-2222222222}, data: {a: b}}
      # A name in hex is generated only if it has a successor, and no other kind is.
      - {apiVersion: v1, kind: Secret, metadata: {name: token-0a1b2c3d}, stringData: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: backup-deadbeef01}, data: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot-2222222222, labels: {a: b}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-old-pods}, data: {a: b}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: conf-4444444444}}, {configMapRef: {name: only-old-pods}}]}]
      # The inventory of quick.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c5991d39ef6ff35e
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: quick.yaml}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"Deployment","name":"web"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"backup-deadbeef01"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"conf-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"conf-4444444444"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"dropped-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"only-old-pods"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"page-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"page-4444444444"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"shared-2222222222"}
            {"apiVersion":"v1","kind":"Secret","name":"token-0a1b2c3d"}
            {"apiVersion":"v1","kind":"ServiceAccount","name":"robot-2222222222"}
      # Each workload reads the ConfigMap of its name. The wait outlasts the old pods of the first three.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: rolling}, data: {a: b}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: rolling}
        spec:
          selector: {matchLabels: {app: rolling}}
          template:
            metadata: {labels: {app: rolling}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: rolling}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ordered}, data: {a: b}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: ordered}
        spec:
          selector: {matchLabels: {app: ordered}}
          template:
            metadata: {labels: {app: ordered}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: ordered}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: daemon}, data: {a: b}}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: daemon}
        spec:
          selector: {matchLabels: {app: daemon}}
          template:
            metadata: {labels: {app: daemon}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: daemon}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: paused}, data: {a: b}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: paused}
        spec:
          selector: {matchLabels: {app: paused}}
          template:
            metadata: {labels: {app: paused}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: paused}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: on-delete}, data: {a: b}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: on-delete}
        spec:
          updateStrategy: {type: OnDelete}
          selector: {matchLabels: {app: on-delete}}
          template:
            metadata: {labels: {app: on-delete}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: on-delete}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: partitioned}, data: {a: b}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: partitioned}
        spec:
          updateStrategy: {rollingUpdate: {partition: 1}}
          selector: {matchLabels: {app: partitioned}}
          template:
            metadata: {labels: {app: partitioned}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: partitioned}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: idle}, data: {a: b}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: idle}}]}]
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: bare}
        spec:
          selector: {matchLabels: {app: bare}}
          template:
            metadata: {labels: {app: bare}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: bare}}]}]
      # What the Deployment `referring` will name, each in another field.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: key}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: volume}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unreferenced}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stated-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unread-2222222222}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: pull}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: env}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: volume}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: projected}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: csi}, stringData: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: account, labels: {a: b}}}
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data}
        spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
      # The inventory of patient.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-c03c1cb22c79bdac
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: patient.yaml}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"DaemonSet","name":"daemon"}
            {"apiVersion":"apps/v1","kind":"Deployment","name":"idle"}
            {"apiVersion":"apps/v1","kind":"Deployment","name":"paused"}
            {"apiVersion":"apps/v1","kind":"Deployment","name":"rolling"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"bare"}
            {"apiVersion":"apps/v1","kind":"StatefulSet","name":"on-delete"}
            {"apiVersion":"apps/v1","kind":"StatefulSet","name":"ordered"}
            {"apiVersion":"apps/v1","kind":"StatefulSet","name":"partitioned"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"bare"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"daemon"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"idle"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"key"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"on-delete"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"ordered"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"partitioned"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"paused"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"rolling"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stated-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"unread-2222222222"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"unreferenced"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"volume"}
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","name":"data"}
            {"apiVersion":"v1","kind":"Secret","name":"csi"}
            {"apiVersion":"v1","kind":"Secret","name":"env"}
            {"apiVersion":"v1","kind":"Secret","name":"key"}
            {"apiVersion":"v1","kind":"Secret","name":"projected"}
            {"apiVersion":"v1","kind":"Secret","name":"pull"}
            {"apiVersion":"v1","kind":"Secret","name":"volume"}
            {"apiVersion":"v1","kind":"ServiceAccount","name":"account"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: last-2222222222}, data: {a: b}}
      # The inventory of leaving.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-7ba4c0183d445141
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: leaving.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"last-2222222222"}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - outside: [kubectl, rollout, pause, deployment/paused, --namespace=shop]
  - write: quick.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-5555555555}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: page-5555555555}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: token-9f8e7d6c}, stringData: {a: b}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: conf-5555555555}}]}]
  - write: patient.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-2222222222}, data: {a: b}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: rolling}
        spec:
          selector: {matchLabels: {app: rolling}}
          template:
            metadata: {labels: {app: rolling}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: ordered}
        spec:
          selector: {matchLabels: {app: ordered}}
          template:
            metadata: {labels: {app: ordered}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: daemon}
        spec:
          selector: {matchLabels: {app: daemon}}
          template:
            metadata: {labels: {app: daemon}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: paused}
        spec:
          selector: {matchLabels: {app: paused}}
          template:
            metadata: {labels: {app: paused}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: on-delete}
        spec:
          updateStrategy: {type: OnDelete}
          selector: {matchLabels: {app: on-delete}}
          template:
            metadata: {labels: {app: on-delete}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: partitioned}
        spec:
          updateStrategy: {rollingUpdate: {partition: 1}}
          selector: {matchLabels: {app: partitioned}}
          template:
            metadata: {labels: {app: partitioned}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: idle}
        spec:
          replicas: 0
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: bare}
        spec:
          selector: {matchLabels: {app: bare}}
          template:
            metadata: {labels: {app: bare}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: referring}
        spec:
          selector: {matchLabels: {app: referring}}
          template:
            metadata: {labels: {app: referring}}
            spec:
              containers: [{name: main, image: busybox, envFrom: [{configMapRef: {name: stated-2222222222}}]}]
              serviceAccountName: account
              imagePullSecrets: [{name: pull}]
              initContainers:
                - name: first
                  image: busybox
                  envFrom: [{secretRef: {name: env}}]
                  env:
                    - {name: A, valueFrom: {configMapKeyRef: {name: key, key: a}}}
                    - {name: B, valueFrom: {secretKeyRef: {name: key, key: a}}}
              volumes:
                - {name: unreferenced, configMap: {name: volume}}
                - {name: secret, secret: {secretName: volume}}
                - {name: projected, projected: {sources: [{secret: {name: projected}}]}}
                - {name: csi, csi: {driver: example.com, nodePublishSecretRef: {name: csi}}}
                - {name: claim, persistentVolumeClaim: {claimName: data}}
  - write: leaving.yaml
    text: |
      # Nothing is left.
  - preview: recorded

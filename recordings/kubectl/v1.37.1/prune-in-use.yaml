format: 2
scenario: prune-in-use
description: 'ConfigMaps, Secrets and claims leave the manifests while workloads refer to them, or did so far: in a stack that does not wait, in one that does, and in one that goes as a whole.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:4b33d8b5505c899bdb2eedc303be04d8061e2def4eaa3425d8103db870244b84
scenario_digest: sha256:cddb2391b3509ac2e9492e2d0df31f0a
steps:
- preview: preview
  files:
    app/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      type: Opaque
      data:
        # CANARY-credentials-password and CANARY-credentials-token
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu
    app/service.json: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "web",
          "labels": {"app.kubernetes.io/name": "web"},
          "annotations": {"example.com/note": "CANARY-service-note"}
        },
        "spec": {
          "selector": {"app.kubernetes.io/name": "web"},
          "ports": [{"name": "http", "port": 80, "targetPort": "http"}]
        }
      }
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello from CANARY-settings-greeting
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
          spec:
            containers:
              - name: web
                image: docker.io/library/nginx:1.29.1
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: greeting
                  - name: BANNER
                    value: CANARY-web-banner
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    deployed.yaml: |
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
    leaving.yaml: |
      # Nothing is left.
    older.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf-4444444444}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: page-4444444444}, data: {a: b}}
    patient.yaml: |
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
    quick.yaml: |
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
    sluiceway.yaml: |
      stacks:
      - path: quick.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: patient.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
      - path: leaving.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          allowEmpty: true
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: clock
        template:
          metadata:
            labels:
              app: clock
          spec:
            containers:
              - name: clock
                image: docker.io/library/busybox
                command: ["sh", "-c", "while true; do date; sleep 60; done"]
                env:
                  - name: BANNER
                    value: CANARY-clock-banner
                ports:
                  - name: http
                    containerPort: 8080
    tools/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      namePrefix: shop-
      labels:
        - pairs:
            app.kubernetes.io/part-of: shop
      images:
        - name: docker.io/library/busybox
          newTag: 1.37.0
      resources:
        - deployment.yaml
        - service.yaml
    tools/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: clock
      spec:
        selector:
          app: clock
        ports:
          - name: http
            port: 80
            targetPort: http
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: |
      {
        "clientVersion": {
          "major": "1",
          "minor": "37",
          "gitVersion": "v1.37.1",
          "gitCommit": "f78e722310e50bcaca9276be22276d9e91d91308",
          "gitTreeState": "clean",
          "buildDate": "2026-09-23T17:10:04Z",
          "goVersion": "go1.26.8",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.8.1"
      }
  - run: kubectl get configmap sluiceway-7ba4c0183d445141 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"last-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "leaving.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-7ba4c0183d445141",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-4>",
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-4>"
                  }
              ],
              "name": "last-2222222222",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-7ba4c0183d445141
      @@ -1,15 +1,16 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"last-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 18710b6edf252ac0
           sluiceway.dev/stack: leaving.yaml
         creationTimestamp: "<time-step-4>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-7ba4c0183d445141
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"last-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "leaving.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-7ba4c0183d445141",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"last-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "leaving.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-7ba4c0183d445141",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"DaemonSet\",\"name\":\"daemon\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"paused\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"rolling\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"bare\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"on-delete\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"ordered\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"partitioned\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"daemon\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"key\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"on-delete\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"ordered\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"partitioned\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"paused\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stated-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unreferenced\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"volume\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"csi\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"env\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"key\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"projected\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"pull\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"volume\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"name\":\"account\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "patient.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c03c1cb22c79bdac",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"backup-deadbeef01\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"page-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"page-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shared-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"token-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"name\":\"robot-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "quick.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-c5991d39ef6ff35e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-c03c1cb22c79bdac --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"DaemonSet\",\"name\":\"daemon\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"paused\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"rolling\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"bare\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"on-delete\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"ordered\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"partitioned\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"daemon\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"key\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"on-delete\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"ordered\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"partitioned\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"paused\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stated-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unreferenced\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"volume\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"csi\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"env\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"key\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"projected\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"pull\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"volume\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"name\":\"account\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "patient.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c03c1cb22c79bdac",
              "namespace": "shop",
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-4>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "bare",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "daemon",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "on-delete",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "ordered",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "partitioned",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "paused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "rolling",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "stated-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "unread-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "unreferenced",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "volume",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "finalizers": [
                          "kubernetes.io/pvc-protection"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:accessModes": {},
                                      "f:resources": {
                                          "f:requests": {
                                              "f:storage": {}
                                          }
                                      },
                                      "f:storageClassName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "data",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "accessModes": [
                          "ReadWriteOnce"
                      ],
                      "resources": {
                          "requests": {
                              "storage": "1Mi"
                          }
                      },
                      "storageClassName": "",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "csi",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "env",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "projected",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "pull",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "volume",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "account",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.DaemonSet.shop.daemon <tmp>/MERGED-4/apps.v1.DaemonSet.shop.daemon
      --- <tmp>/LIVE-3/apps.v1.DaemonSet.shop.daemon
      +++ <tmp>/MERGED-4/apps.v1.DaemonSet.shop.daemon
      @@ -1,47 +1,44 @@
       apiVersion: apps/v1
       kind: DaemonSet
       metadata:
         annotations:
      -    deprecated.daemonset.template.generation: "1"
      +    deprecated.daemonset.template.generation: "2"
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: daemon
         namespace: shop
         resourceVersion: "<resource-version-27>"
         uid: <uid-27>
       spec:
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: daemon
         template:
           metadata:
             labels:
               app: daemon
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: daemon
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             maxSurge: 0
             maxUnavailable: 1
           type: RollingUpdate
       status:
         currentNumberScheduled: 0
         desiredNumberScheduled: 0
         numberMisscheduled: 0
         numberReady: 0
         observedGeneration: 1
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.idle <tmp>/MERGED-4/apps.v1.Deployment.shop.idle
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.idle
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.idle
      @@ -1,59 +1,56 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: idle
         namespace: shop
         resourceVersion: "<resource-version-28>"
         uid: <uid-28>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: idle
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: idle
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: idle
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         conditions:
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: ReplicaSet "idle-5579f7d9d4" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
         terminatingReplicas: 0
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.paused <tmp>/MERGED-4/apps.v1.Deployment.shop.paused
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.paused
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.paused
      @@ -1,63 +1,60 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-4>"
      -  generation: 2
      +  generation: 3
         name: paused
         namespace: shop
         resourceVersion: "<resource-version-29>"
         uid: <uid-29>
       spec:
         paused: true
         progressDeadlineSeconds: 600
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: paused
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: paused
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: paused
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         conditions:
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: Deployment does not have minimum availability.
           reason: MinimumReplicasUnavailable
           status: "False"
           type: Available
         - lastTransitionTime: "<time-step-5>"
           lastUpdateTime: "<time-step-5>"
           message: Deployment is paused
           reason: DeploymentPaused
           status: Unknown
           type: Progressing
         observedGeneration: 2
         replicas: 1
         terminatingReplicas: 0
         unavailableReplicas: 1
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.referring <tmp>/MERGED-4/apps.v1.Deployment.shop.referring
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.referring
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.referring
      @@ -0,0 +1,89 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  generation: 1
      +  name: referring
      +  namespace: shop
      +  uid: <uid-30>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 1
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app: referring
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app: referring
      +    spec:
      +      containers:
      +      - envFrom:
      +        - configMapRef:
      +            name: stated-2222222222
      +        image: busybox
      +        imagePullPolicy: Always
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      imagePullSecrets:
      +      - name: pull
      +      initContainers:
      +      - env:
      +        - name: A
      +          valueFrom:
      +            configMapKeyRef:
      +              key: a
      +              name: key
      +        - name: B
      +          valueFrom:
      +            secretKeyRef:
      +              key: a
      +              name: key
      +        envFrom:
      +        - secretRef:
      +            name: env
      +        image: busybox
      +        imagePullPolicy: Always
      +        name: first
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      serviceAccount: account
      +      serviceAccountName: account
      +      terminationGracePeriodSeconds: 30
      +      volumes:
      +      - configMap:
      +          defaultMode: 420
      +          name: volume
      +        name: unreferenced
      +      - name: secret
      +        secret:
      +          defaultMode: 420
      +          secretName: volume
      +      - name: projected
      +        projected:
      +          defaultMode: 420
      +          sources:
      +          - secret:
      +              name: projected
      +      - csi:
      +          driver: example.com
      +          nodePublishSecretRef:
      +            name: csi
      +        name: csi
      +      - name: claim
      +        persistentVolumeClaim:
      +          claimName: data
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.rolling <tmp>/MERGED-4/apps.v1.Deployment.shop.rolling
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.rolling
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.rolling
      @@ -1,62 +1,59 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: rolling
         namespace: shop
         resourceVersion: "<resource-version-30>"
         uid: <uid-31>
       spec:
         progressDeadlineSeconds: 600
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: rolling
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: rolling
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: rolling
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         conditions:
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: Deployment does not have minimum availability.
           reason: MinimumReplicasUnavailable
           status: "False"
           type: Available
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: ReplicaSet "rolling-699b88b854" is progressing.
           reason: ReplicaSetUpdated
           status: "True"
           type: Progressing
         observedGeneration: 1
         replicas: 1
         terminatingReplicas: 0
         unavailableReplicas: 1
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.ReplicaSet.shop.bare <tmp>/MERGED-4/apps.v1.ReplicaSet.shop.bare
      --- <tmp>/LIVE-3/apps.v1.ReplicaSet.shop.bare
      +++ <tmp>/MERGED-4/apps.v1.ReplicaSet.shop.bare
      @@ -1,39 +1,36 @@
       apiVersion: apps/v1
       kind: ReplicaSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: bare
         namespace: shop
         resourceVersion: "<resource-version-31>"
         uid: <uid-32>
       spec:
         replicas: 1
         selector:
           matchLabels:
             app: bare
         template:
           metadata:
             labels:
               app: bare
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: bare
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         fullyLabeledReplicas: 1
         observedGeneration: 1
         replicas: 1
         terminatingReplicas: 0
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.StatefulSet.shop.on-delete <tmp>/MERGED-4/apps.v1.StatefulSet.shop.on-delete
      --- <tmp>/LIVE-3/apps.v1.StatefulSet.shop.on-delete
      +++ <tmp>/MERGED-4/apps.v1.StatefulSet.shop.on-delete
      @@ -1,51 +1,48 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: on-delete
         namespace: shop
         resourceVersion: "<resource-version-32>"
         uid: <uid-33>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: on-delete
         serviceName: ""
         template:
           metadata:
             labels:
               app: on-delete
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: on-delete
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           type: OnDelete
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: on-delete-5856f4f98c
         observedGeneration: 1
         replicas: 1
         updateRevision: on-delete-5856f4f98c
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.StatefulSet.shop.ordered <tmp>/MERGED-4/apps.v1.StatefulSet.shop.ordered
      --- <tmp>/LIVE-3/apps.v1.StatefulSet.shop.ordered
      +++ <tmp>/MERGED-4/apps.v1.StatefulSet.shop.ordered
      @@ -1,54 +1,51 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: ordered
         namespace: shop
         resourceVersion: "<resource-version-33>"
         uid: <uid-34>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: ordered
         serviceName: ""
         template:
           metadata:
             labels:
               app: ordered
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: ordered
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             maxUnavailable: 1
             partition: 0
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: ordered-7f954949dc
         observedGeneration: 1
         replicas: 1
         updateRevision: ordered-7f954949dc
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.StatefulSet.shop.partitioned <tmp>/MERGED-4/apps.v1.StatefulSet.shop.partitioned
      --- <tmp>/LIVE-3/apps.v1.StatefulSet.shop.partitioned
      +++ <tmp>/MERGED-4/apps.v1.StatefulSet.shop.partitioned
      @@ -1,54 +1,51 @@
       apiVersion: apps/v1
       kind: StatefulSet
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: partitioned
         namespace: shop
         resourceVersion: "<resource-version-34>"
         uid: <uid-35>
       spec:
         persistentVolumeClaimRetentionPolicy:
           whenDeleted: Retain
           whenScaled: Retain
         podManagementPolicy: OrderedReady
         replicas: 1
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: partitioned
         serviceName: ""
         template:
           metadata:
             labels:
               app: partitioned
           spec:
             containers:
      -      - envFrom:
      -        - configMapRef:
      -            name: partitioned
      -        image: busybox
      +      - image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
         updateStrategy:
           rollingUpdate:
             maxUnavailable: 1
             partition: 1
           type: RollingUpdate
       status:
         availableReplicas: 0
         collisionCount: 0
         currentReplicas: 1
         currentRevision: partitioned-79dcdf4f5f
         observedGeneration: 1
         replicas: 1
         updateRevision: partitioned-79dcdf4f5f
         updatedReplicas: 1
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-c03c1cb22c79bdac
      @@ -1,43 +1,46 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"DaemonSet","name":"daemon"}
           {"apiVersion":"apps/v1","kind":"Deployment","name":"idle"}
           {"apiVersion":"apps/v1","kind":"Deployment","name":"paused"}
      +    {"apiVersion":"apps/v1","kind":"Deployment","name":"referring"}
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
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"shared-2222222222"}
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
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 81a814a4dfaa00e5
           sluiceway.dev/stack: patient.yaml
         creationTimestamp: "<time-step-4>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c03c1cb22c79bdac
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "shared-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:terminatingReplicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "rolling",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "rolling"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "rolling"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "rolling"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "ReplicaSet \"rolling-699b88b854\" is progressing.",
                              "reason": "ReplicaSetUpdated",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "replicas": 1,
                      "terminatingReplicas": 0,
                      "unavailableReplicas": 1,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentReplicas": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "ordered",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "ordered"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "ordered"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "ordered"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "maxUnavailable": 1,
                              "partition": 0
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "ordered-7f954949dc",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "ordered-7f954949dc",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "DaemonSet",
                  "metadata": {
                      "annotations": {
                          "deprecated.daemonset.template.generation": "1"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "daemon",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "daemon"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "daemon"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "daemon"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "maxSurge": 0,
                              "maxUnavailable": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "currentNumberScheduled": 0,
                      "desiredNumberScheduled": 0,
                      "numberMisscheduled": 0,
                      "numberReady": 0,
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:terminatingReplicas": {},
                                      "f:unavailableReplicas": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {}
                                  }
                              },
                              "manager": "kubectl-rollout",
                              "operation": "Update",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "paused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-29>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "paused"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "paused"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "paused"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "Deployment does not have minimum availability.",
                              "reason": "MinimumReplicasUnavailable",
                              "status": "False",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2,
                      "replicas": 1,
                      "terminatingReplicas": 0,
                      "unavailableReplicas": 1,
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:type": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentReplicas": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "on-delete",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-33>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "on-delete"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "on-delete"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "on-delete"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      },
                      "updateStrategy": {
                          "type": "OnDelete"
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "on-delete-5856f4f98c",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "on-delete-5856f4f98c",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "StatefulSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      },
                                      "f:updateStrategy": {
                                          "f:rollingUpdate": {
                                              "f:partition": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:collisionCount": {},
                                      "f:currentReplicas": {},
                                      "f:currentRevision": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:updateRevision": {},
                                      "f:updatedReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "partitioned",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-35>"
                  },
                  "spec": {
                      "persistentVolumeClaimRetentionPolicy": {
                          "whenDeleted": "Retain",
                          "whenScaled": "Retain"
                      },
                      "podManagementPolicy": "OrderedReady",
                      "replicas": 1,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "partitioned"
                          }
                      },
                      "serviceName": "",
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "partitioned"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "partitioned"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      },
                      "updateStrategy": {
                          "rollingUpdate": {
                              "maxUnavailable": 1,
                              "partition": 1
                          },
                          "type": "RollingUpdate"
                      }
                  },
                  "status": {
                      "availableReplicas": 0,
                      "collisionCount": 0,
                      "currentReplicas": 1,
                      "currentRevision": "partitioned-79dcdf4f5f",
                      "observedGeneration": 1,
                      "replicas": 1,
                      "updateRevision": "partitioned-79dcdf4f5f",
                      "updatedReplicas": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:terminatingReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "idle",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "idle"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "idle"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "idle"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "ReplicaSet \"idle-5579f7d9d4\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:fullyLabeledReplicas": {},
                                      "f:observedGeneration": {},
                                      "f:replicas": {},
                                      "f:terminatingReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "bare",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "replicas": 1,
                      "selector": {
                          "matchLabels": {
                              "app": "bare"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "bare"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "bare"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "fullyLabeledReplicas": 1,
                      "observedGeneration": 1,
                      "replicas": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"DaemonSet\",\"name\":\"daemon\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"idle\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"paused\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"rolling\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"bare\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"on-delete\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"ordered\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"name\":\"partitioned\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"bare\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"daemon\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"idle\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"key\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"on-delete\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"ordered\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"partitioned\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"paused\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"rolling\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stated-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unread-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"unreferenced\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"volume\"}\n{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"name\":\"data\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"csi\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"env\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"key\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"projected\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"pull\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"volume\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"name\":\"account\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "patient.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-c03c1cb22c79bdac",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmap sluiceway-c5991d39ef6ff35e --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"backup-deadbeef01\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"page-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"page-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shared-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"token-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"name\":\"robot-2222222222\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "quick.yaml"
              },
              "creationTimestamp": "<time-step-4>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-c5991d39ef6ff35e",
              "namespace": "shop",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-5>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "backup-deadbeef01",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-37>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "conf-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-38>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "conf-4444444444",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "dropped-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-40>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "only-old-pods",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-41>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "page-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-42>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "page-4444444444",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-43>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "shared-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "token-0a1b2c3d",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-44>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "robot-2222222222",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-45>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/apps.v1.Deployment.shop.web <tmp>/MERGED-6/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-5/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-6/apps.v1.Deployment.shop.web
      @@ -1,61 +1,59 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "1"
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: web
         namespace: shop
         resourceVersion: "<resource-version-45>"
         uid: <uid-46>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - envFrom:
               - configMapRef:
      -            name: conf-4444444444
      -        - configMapRef:
      -            name: only-old-pods
      +            name: conf-5555555555
               image: busybox
               imagePullPolicy: Always
               name: main
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
       status:
         conditions:
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-4>"
           lastUpdateTime: "<time-step-4>"
           message: ReplicaSet "web-786cf5b6bb" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 1
         terminatingReplicas: 0
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.conf-5555555555 <tmp>/MERGED-6/v1.ConfigMap.shop.conf-5555555555
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.conf-5555555555
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.conf-5555555555
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: conf-5555555555
      +  namespace: shop
      +  uid: <uid-47>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.page-5555555555 <tmp>/MERGED-6/v1.ConfigMap.shop.page-5555555555
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.page-5555555555
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.page-5555555555
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: page-5555555555
      +  namespace: shop
      +  uid: <uid-48>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-c5991d39ef6ff35e
      @@ -1,25 +1,29 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"web"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"backup-deadbeef01"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"conf-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"conf-4444444444"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"conf-5555555555"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"dropped-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"only-old-pods"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"page-2222222222"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"page-4444444444"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"page-5555555555"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"shared-2222222222"}
           {"apiVersion":"v1","kind":"Secret","name":"token-0a1b2c3d"}
      +    {"apiVersion":"v1","kind":"Secret","name":"token-9f8e7d6c"}
           {"apiVersion":"v1","kind":"ServiceAccount","name":"robot-2222222222"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: c6b37d2823211c73
           sluiceway.dev/stack: quick.yaml
         creationTimestamp: "<time-step-4>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-c5991d39ef6ff35e
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
      diff -N -U1000000 <tmp>/LIVE-5/v1.Secret.shop.token-9f8e7d6c <tmp>/MERGED-6/v1.Secret.shop.token-9f8e7d6c
      --- <tmp>/LIVE-5/v1.Secret.shop.token-9f8e7d6c
      +++ <tmp>/MERGED-6/v1.Secret.shop.token-9f8e7d6c
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  a: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: token-9f8e7d6c
      +  namespace: shop
      +  uid: <uid-49>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:envFrom": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {},
                                      "f:terminatingReplicas": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "web",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-46>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "envFrom": [
                                          {
                                              "configMapRef": {
                                                  "name": "conf-4444444444"
                                              }
                                          },
                                          {
                                              "configMapRef": {
                                                  "name": "only-old-pods"
                                              }
                                          }
                                      ],
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-4>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "ReplicaSet \"web-786cf5b6bb\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1,
                      "terminatingReplicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"web\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"backup-deadbeef01\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"conf-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"dropped-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"only-old-pods\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"page-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"page-4444444444\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"shared-2222222222\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"token-0a1b2c3d\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"name\":\"robot-2222222222\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "quick.yaml"
                      },
                      "creationTimestamp": "<time-step-4>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "sluiceway-c5991d39ef6ff35e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get pods --namespace=shop '--field-selector=spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get

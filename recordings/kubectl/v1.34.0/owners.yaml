format: 2
scenario: owners
description: 'Objects with every kind of history: made by hand, by helm or by another tool, shared with an operator, or edited. Each is named after it. No field of calm.yaml conflicts; each object of contested.yaml has a field that someone else wrote.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:6fa74c5f5d1b06bf7fa9b1b3baa6948528ec1f3e3e1f8b5a0df1b547e205d414
scenario_digest: sha256:5e7080e653fea7e1d3c3a2edcc7172a0
steps:
- drift: drift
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
    calm.yaml: |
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
    contested.yaml: |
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
    new-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed}, data: {a: new}}
    own-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: listed}, data: {a: new}}
    sluiceway.yaml: |
      stacks:
      - path: calm.yaml
        tool: kubectl
        options:
          namespace: shop
          ignoreDifferences:
          - kind: ConfigMap
            name: ignored
            paths:
            - data.left
            - data.unheld
          - kind: Secret
            name: stranded-ignored
            paths:
            - data.c
      - path: contested.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: contested.yaml
        name: forced
        tool: kubectl
        options:
          namespace: shop
          forceConflicts: true
      - path: new-manager.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          fieldManager: shop
      - path: own-manager.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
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
          "minor": "34",
          "gitVersion": "v1.34.0",
          "gitCommit": "f28b4c9efbca5c5c0af716d9f2d5702667ee8a45",
          "gitTreeState": "clean",
          "buildDate": "2025-08-27T10:17:33Z",
          "goVersion": "go1.24.6",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.7.1"
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "left": "a",
                      "unheld": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:left": {},
                                      "f:unheld": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "stranded-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "type": "Opaque"
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.empty-map <tmp>/MERGED-2/example.com.v1.Gear.shop.empty-map
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.empty-map
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.empty-map
      @@ -1,12 +1,12 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-21>"
      -  generation: 2
      +  generation: 3
         name: empty-map
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         extra:
      -    a: a
      +    a: new
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.operator-at-v2 <tmp>/MERGED-2/example.com.v1.Gear.shop.operator-at-v2
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.operator-at-v2
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.operator-at-v2
      @@ -1,12 +1,12 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         name: operator-at-v2
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       spec:
      -  a: a
      +  a: new
         b: b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.ours-at-v2 <tmp>/MERGED-2/example.com.v1.Gear.shop.ours-at-v2
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.ours-at-v2
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.ours-at-v2
      @@ -1,12 +1,12 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         name: ours-at-v2
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       spec:
      -  a: a
      +  a: new
         b: b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.shifted <tmp>/MERGED-2/example.com.v1.Gear.shop.shifted
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.shifted
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.shifted
      @@ -1,15 +1,16 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         name: shifted
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-6>
       spec:
         parts:
      +  - name: new
         - name: own
           size: 1
         - name: foreign
           size: 2
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.status-at-v2 <tmp>/MERGED-2/example.com.v1.Gear.shop.status-at-v2
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.status-at-v2
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.status-at-v2
      @@ -1,13 +1,13 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 1
      +  generation: 2
         name: status-at-v2
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-7>
       spec:
      -  a: a
      +  a: new
       status:
         a: b
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.no-longer-stated-and-changed <tmp>/MERGED-2/v1.ConfigMap.shop.no-longer-stated-and-changed
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.no-longer-stated-and-changed
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.no-longer-stated-and-changed
      @@ -1,11 +1,11 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
         c: d
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: no-longer-stated-and-changed
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.only-ours <tmp>/MERGED-2/v1.ConfigMap.shop.only-ours
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.only-ours
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.only-ours
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: only-ours
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.data-stays <tmp>/MERGED-2/v1.Secret.shop.data-stays
      --- <tmp>/LIVE-1/v1.Secret.shop.data-stays
      +++ <tmp>/MERGED-2/v1.Secret.shop.data-stays
      @@ -1,13 +1,12 @@
       apiVersion: v1
       data:
         a: '***'
         c: '***'
      -  e: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-22>"
         name: data-stays
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.data-to-strings <tmp>/MERGED-2/v1.Secret.shop.data-to-strings
      --- <tmp>/LIVE-1/v1.Secret.shop.data-to-strings
      +++ <tmp>/MERGED-2/v1.Secret.shop.data-to-strings
      @@ -1,12 +1,11 @@
       apiVersion: v1
       data:
         a: '***'
      -  c: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-22>"
         name: data-to-strings
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.patched-before <tmp>/MERGED-2/v1.Secret.shop.patched-before
      --- <tmp>/LIVE-1/v1.Secret.shop.patched-before
      +++ <tmp>/MERGED-2/v1.Secret.shop.patched-before
      @@ -1,12 +1,12 @@
       apiVersion: v1
       data:
      -  a: '*** (before)'
      +  a: '*** (after)'
         c: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-22>"
         name: patched-before
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
       type: Opaque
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
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-unchanged",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d",
                      "e": "f"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {},
                                      "f:e": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-with-more",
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
                      "creationTimestamp": "<time-step-19>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "Helm",
                          "chart": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:app.kubernetes.io/managed-by": {},
                                          "f:chart": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "helm-marks",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-20>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "script",
                              "operation": "Update",
                              "time": "<time-step-20>"
                          }
                      ],
                      "name": "made-by-a-script",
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
                      "creationTimestamp": "<time-step-20>",
                      "labels": {
                          "c": "d"
                      },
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:c": {}
                                      }
                                  }
                              },
                              "manager": "script",
                              "operation": "Update",
                              "time": "<time-step-20>"
                          }
                      ],
                      "name": "made-by-a-script-only-labels",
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
                      "creationTimestamp": "<time-step-21>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-21>"
                          }
                      ],
                      "name": "team-unchanged",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-21>"
                          }
                      ],
                      "name": "team-unchanged-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-21>"
                          }
                      ],
                      "name": "team-with-more",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "kapp",
                              "operation": "Update",
                              "time": "<time-step-29>"
                          }
                      ],
                      "name": "patched-by-kapp",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "operator-adds",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "team-adds",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-23>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "no-longer-stated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-25>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Apply",
                              "time": "<time-step-25>"
                          }
                      ],
                      "name": "only-a-controller",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "only-ours",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "no-longer-stated-and-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "newly-stated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-26>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "left": "a",
                      "unheld": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:left": {},
                                      "f:unheld": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "filled-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-27>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-with-defaults",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "clusterIP": "<cluster-ip-1>",
                      "clusterIPs": [
                          "<cluster-ip-1>"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "publishNotReadyAddresses": true,
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PersistentVolumeClaim",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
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
                                              ".": {},
                                              "f:storage": {}
                                          }
                                      },
                                      "f:storageClassName": {},
                                      "f:volumeMode": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-and-bound",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-29>"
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
                      "storageClassName": "none",
                      "volumeMode": "Filesystem"
                  },
                  "status": {
                      "phase": "Pending"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:extra": {
                                          ".": {},
                                          "f:protocol": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-30>"
                  },
                  "spec": {
                      "a": "a",
                      "extra": {
                          "protocol": "TCP"
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-31>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "stranded-one",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-32>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA==",
                      "e": "Zg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {},
                                      "f:e": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "stranded-two",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-33>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "stranded-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:stringData": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "data-to-strings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA==",
                      "g": "aA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:stringData": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:g": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "data-shared",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-34>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA==",
                      "e": "Zg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:e": {}
                                  },
                                  "f:stringData": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "data-stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "YWdhaW4=",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-33>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "patched-before",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-21>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:extra": {}
                                  }
                              },
                              "manager": "team",
                              "operation": "Apply",
                              "time": "<time-step-21>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:extra": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "empty-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "extra": {
                          "a": "a"
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"own\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:size": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"foreign\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:size": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "shifted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "own",
                              "size": 1
                          },
                          {
                              "name": "foreign",
                              "size": 2
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "example.com/v2",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-31>"
                          }
                      ],
                      "name": "status-at-v2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "a": "a"
                  },
                  "status": {
                      "a": "b"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "example.com/v2",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:b": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "operator-at-v2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "a": "a",
                      "b": "b"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v2",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:b": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "ours-at-v2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "a": "a",
                      "b": "b"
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
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-b17eeb0b32db1d41 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"deletes-itself\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"name\":\"deleted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"deleted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"edited\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "contested.yaml"
              },
              "creationTimestamp": "<time-step-22>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-b17eeb0b32db1d41",
              "namespace": "shop",
              "resourceVersion": "<resource-version-36>",
              "uid": "<uid-36>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (/v1, Kind=ConfigMap: edited) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "kubectl-patch" using v1: .data.a
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA=="
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "edited",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-37>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA=="
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "edited-and-shared",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-38>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "by-hand"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"by-hand\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"applied-client-side\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "applied-client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "argocd"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"argocd\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"applied-by-argocd\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "argocd-controller",
                              "operation": "Update",
                              "time": "<time-step-27>"
                          }
                      ],
                      "name": "applied-by-argocd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-40>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "operator"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "taken-by-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-41>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA=="
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "lost-its-last-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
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
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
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
                      "creationTimestamp": "<time-step-18>",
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
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-then-deployed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-44>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "same-value-as-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-45>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "name": "no-managed-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-46>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "patched-after",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-47>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"own\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"own\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:size": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "item-taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-48>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "own",
                              "size": 2
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v2",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "taken-at-v2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-49>"
                  },
                  "spec": {
                      "a": "operator"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "a": "operator"
                      },
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-32>"
                          }
                      ],
                      "name": "annotated-in-status",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "respelled-by-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-51>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "max": {
                                  "storage": "1Gi"
                              },
                              "type": "PersistentVolumeClaim"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "respelled-by-hand",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "max": {
                                  "storage": "1Gi"
                              },
                              "type": "PersistentVolumeClaim"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "respelled-and-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "max": {
                                  "storage": "2Gi"
                              },
                              "type": "PersistentVolumeClaim"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"name\":\"deletes-itself\"}\n{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"name\":\"deleted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"deleted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"edited\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "contested.yaml"
                      },
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "sluiceway-b17eeb0b32db1d41",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-36>"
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
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/batch.v1.Job.shop.deletes-itself <tmp>/MERGED-4/batch.v1.Job.shop.deletes-itself
      --- <tmp>/LIVE-3/batch.v1.Job.shop.deletes-itself
      +++ <tmp>/MERGED-4/batch.v1.Job.shop.deletes-itself
      @@ -0,0 +1,63 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-35>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-54>
      +    batch.kubernetes.io/job-name: deletes-itself
      +    controller-uid: <uid-54>
      +    job-name: deletes-itself
      +  managedFields:
      +  - apiVersion: batch/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:template:
      +          f:spec:
      +            f:containers:
      +              k:{"name":"main"}:
      +                .: {}
      +                f:image: {}
      +                f:name: {}
      +            f:restartPolicy: {}
      +        f:ttlSecondsAfterFinished: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  name: deletes-itself
      +  namespace: shop
      +  uid: <uid-54>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-54>
      +  suspend: false
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-54>
      +        batch.kubernetes.io/job-name: deletes-itself
      +        controller-uid: <uid-54>
      +        job-name: deletes-itself
      +    spec:
      +      containers:
      +      - image: web:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 60
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.item-taken <tmp>/MERGED-4/example.com.v1.Gear.shop.item-taken
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.item-taken
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.item-taken
      @@ -1,37 +1,37 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:parts:
                 k:{"name":"own"}:
                   .: {}
                   f:name: {}
      -    manager: kubectl
      +    manager: operator
           operation: Apply
      -    time: "<time-step-22>"
      +    time: "<time-step-23>"
         - apiVersion: example.com/v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:parts:
                 k:{"name":"own"}:
                   .: {}
                   f:name: {}
                   f:size: {}
      -    manager: operator
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-23>"
      +    time: "<time-step-35>"
         name: item-taken
         namespace: shop
         resourceVersion: "<resource-version-48>"
         uid: <uid-48>
       spec:
         parts:
         - name: own
      -    size: 2
      +    size: 1
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.taken-at-v2 <tmp>/MERGED-4/example.com.v1.Gear.shop.taken-at-v2
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.taken-at-v2
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.taken-at-v2
      @@ -1,21 +1,27 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: example.com/v2
           fieldsType: FieldsV1
           fieldsV1:
      -      f:spec:
      -        .: {}
      -        f:a: {}
      +      f:spec: {}
           manager: operator
           operation: Apply
           time: "<time-step-23>"
      +  - apiVersion: example.com/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
         name: taken-at-v2
         namespace: shop
         resourceVersion: "<resource-version-49>"
         uid: <uid-49>
       spec:
      -  a: operator
      +  a: a
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.ClusterRole..deleted <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.ClusterRole..deleted
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.ClusterRole..deleted
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.ClusterRole..deleted
      @@ -0,0 +1,19 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: ClusterRole
      +metadata:
      +  creationTimestamp: "<time-step-35>"
      +  labels:
      +    a: b
      +  managedFields:
      +  - apiVersion: rbac.authorization.k8s.io/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:labels:
      +          f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  name: deleted
      +  uid: <uid-55>
      +rules: null
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.applied-by-argocd <tmp>/MERGED-4/v1.ConfigMap.shop.applied-by-argocd
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.applied-by-argocd
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.applied-by-argocd
      @@ -1,26 +1,32 @@
       apiVersion: v1
       data:
      -  a: argocd
      +  a: b
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"argocd"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"applied-by-argocd","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"applied-by-argocd","namespace":"shop"}}
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
           manager: argocd-controller
           operation: Update
           time: "<time-step-27>"
         name: applied-by-argocd
         namespace: shop
         resourceVersion: "<resource-version-40>"
         uid: <uid-40>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.applied-client-side <tmp>/MERGED-4/v1.ConfigMap.shop.applied-client-side
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.applied-client-side
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.applied-client-side
      @@ -1,26 +1,32 @@
       apiVersion: v1
       data:
      -  a: by-hand
      +  a: b
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"by-hand"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"applied-client-side","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"applied-client-side","namespace":"shop"}}
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:metadata:
               f:annotations:
                 .: {}
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "<time-step-26>"
         name: applied-client-side
         namespace: shop
         resourceVersion: "<resource-version-39>"
         uid: <uid-39>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.created-changed <tmp>/MERGED-4/v1.ConfigMap.shop.created-changed
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.created-changed
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.created-changed
      @@ -1,20 +1,26 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-18>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-18>"
         name: created-changed
         namespace: shop
         resourceVersion: "<resource-version-43>"
         uid: <uid-43>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.created-then-deployed <tmp>/MERGED-4/v1.ConfigMap.shop.created-then-deployed
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.created-then-deployed
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.created-then-deployed
      @@ -1,27 +1,26 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-18>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
           manager: kubectl
           operation: Apply
      +    time: "<time-step-35>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      -      f:data:
      -        .: {}
      -        f:a: {}
      +      f:data: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-18>"
         name: created-then-deployed
         namespace: shop
         resourceVersion: "<resource-version-44>"
         uid: <uid-44>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.deleted <tmp>/MERGED-4/v1.ConfigMap.shop.deleted
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.deleted
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.deleted
      @@ -0,0 +1,18 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-35>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  name: deleted
      +  namespace: shop
      +  uid: <uid-56>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.edited <tmp>/MERGED-4/v1.ConfigMap.shop.edited
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.edited
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.edited
      @@ -1,19 +1,19 @@
       apiVersion: v1
       data:
      -  a: aGFuZA==
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: kubectl-patch
      -    operation: Update
      -    time: "<time-step-28>"
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
         name: edited
         namespace: shop
         resourceVersion: "<resource-version-37>"
         uid: <uid-37>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.edited-and-shared <tmp>/MERGED-4/v1.ConfigMap.shop.edited-and-shared
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.edited-and-shared
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.edited-and-shared
      @@ -1,19 +1,19 @@
       apiVersion: v1
       data:
      -  a: aGFuZA==
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: kubectl-patch
      -    operation: Update
      -    time: "<time-step-28>"
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
         name: edited-and-shared
         namespace: shop
         resourceVersion: "<resource-version-38>"
         uid: <uid-38>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.lost-its-last-field <tmp>/MERGED-4/v1.ConfigMap.shop.lost-its-last-field
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.lost-its-last-field
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.lost-its-last-field
      @@ -1,19 +1,19 @@
       apiVersion: v1
       data:
      -  a: aGFuZA==
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: kubectl-patch
      -    operation: Update
      -    time: "<time-step-28>"
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
         name: lost-its-last-field
         namespace: shop
         resourceVersion: "<resource-version-42>"
         uid: <uid-42>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.no-managed-fields <tmp>/MERGED-4/v1.ConfigMap.shop.no-managed-fields
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.no-managed-fields
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.no-managed-fields
      @@ -1,10 +1,26 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-35>"
         name: no-managed-fields
         namespace: shop
         resourceVersion: "<resource-version-46>"
         uid: <uid-46>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.same-value-as-operator <tmp>/MERGED-4/v1.ConfigMap.shop.same-value-as-operator
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.same-value-as-operator
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.same-value-as-operator
      @@ -1,26 +1,19 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: operator
      -    operation: Apply
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-22>"
      +    time: "<time-step-35>"
         name: same-value-as-operator
         namespace: shop
         resourceVersion: "<resource-version-45>"
         uid: <uid-45>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-b17eeb0b32db1d41 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-b17eeb0b32db1d41
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-b17eeb0b32db1d41
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-b17eeb0b32db1d41
      @@ -1,32 +1,48 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"batch/v1","kind":"Job","name":"deletes-itself"}
      +    {"apiVersion":"example.com/v1","kind":"Gear","name":"item-taken"}
      +    {"apiVersion":"example.com/v1","kind":"Gear","name":"taken-at-v2"}
           {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","name":"deleted"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"applied-by-argocd"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"applied-client-side"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"created-changed"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"created-then-deployed"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"deleted"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"edited"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"edited-and-shared"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"lost-its-last-field"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"no-managed-fields"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"same-value-as-operator"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"taken-by-operator"}
      +    {"apiVersion":"v1","kind":"LimitRange","name":"respelled-and-changed"}
      +    {"apiVersion":"v1","kind":"LimitRange","name":"respelled-by-hand"}
      +    {"apiVersion":"v1","kind":"LimitRange","name":"respelled-by-operator"}
      +    {"apiVersion":"v1","kind":"Secret","name":"patched-after"}
      +    {"apiVersion":"v1","kind":"Service","name":"annotated-in-status"}
       kind: ConfigMap
       metadata:
         annotations:
           sluiceway.dev/stack: contested.yaml
         creationTimestamp: "<time-step-22>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:objects: {}
             f:metadata:
               f:annotations:
                 f:sluiceway.dev/stack: {}
               f:labels:
                 f:app.kubernetes.io/managed-by: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-22>"
      +    time: "<time-step-35>"
         name: sluiceway-b17eeb0b32db1d41
         namespace: shop
         resourceVersion: "<resource-version-36>"
         uid: <uid-36>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.taken-by-operator <tmp>/MERGED-4/v1.ConfigMap.shop.taken-by-operator
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.taken-by-operator
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.taken-by-operator
      @@ -1,19 +1,19 @@
       apiVersion: v1
       data:
      -  a: operator
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: operator
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-23>"
      +    time: "<time-step-35>"
         name: taken-by-operator
         namespace: shop
         resourceVersion: "<resource-version-41>"
         uid: <uid-41>
      diff -N -U1000000 <tmp>/LIVE-3/v1.LimitRange.shop.respelled-and-changed <tmp>/MERGED-4/v1.LimitRange.shop.respelled-and-changed
      --- <tmp>/LIVE-3/v1.LimitRange.shop.respelled-and-changed
      +++ <tmp>/MERGED-4/v1.LimitRange.shop.respelled-and-changed
      @@ -1,22 +1,22 @@
       apiVersion: v1
       kind: LimitRange
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:limits: {}
      -    manager: operator
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-23>"
      +    time: "<time-step-35>"
         name: respelled-and-changed
         namespace: shop
         resourceVersion: "<resource-version-53>"
         uid: <uid-53>
       spec:
         limits:
         - max:
      -      storage: 2Gi
      +      storage: 1Gi
           type: PersistentVolumeClaim
      diff -N -U1000000 <tmp>/LIVE-3/v1.LimitRange.shop.respelled-by-hand <tmp>/MERGED-4/v1.LimitRange.shop.respelled-by-hand
      --- <tmp>/LIVE-3/v1.LimitRange.shop.respelled-by-hand
      +++ <tmp>/MERGED-4/v1.LimitRange.shop.respelled-by-hand
      @@ -1,22 +1,22 @@
       apiVersion: v1
       kind: LimitRange
       metadata:
         creationTimestamp: "<time-step-18>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:limits: {}
      -    manager: kubectl-create
      -    operation: Update
      -    time: "<time-step-18>"
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
         name: respelled-by-hand
         namespace: shop
         resourceVersion: "<resource-version-52>"
         uid: <uid-52>
       spec:
         limits:
         - max:
             storage: 1Gi
           type: PersistentVolumeClaim
      diff -N -U1000000 <tmp>/LIVE-3/v1.LimitRange.shop.respelled-by-operator <tmp>/MERGED-4/v1.LimitRange.shop.respelled-by-operator
      --- <tmp>/LIVE-3/v1.LimitRange.shop.respelled-by-operator
      +++ <tmp>/MERGED-4/v1.LimitRange.shop.respelled-by-operator
      @@ -1,29 +1,22 @@
       apiVersion: v1
       kind: LimitRange
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:limits: {}
      -    manager: operator
      -    operation: Apply
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:spec:
      -        f:limits: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-22>"
      +    time: "<time-step-35>"
         name: respelled-by-operator
         namespace: shop
         resourceVersion: "<resource-version-51>"
         uid: <uid-51>
       spec:
         limits:
         - max:
             storage: 1Gi
           type: PersistentVolumeClaim
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.patched-after <tmp>/MERGED-4/v1.Secret.shop.patched-after
      --- <tmp>/LIVE-3/v1.Secret.shop.patched-after
      +++ <tmp>/MERGED-4/v1.Secret.shop.patched-after
      @@ -1,30 +1,30 @@
       apiVersion: v1
       data:
      -  a: '*** (before)'
      +  a: '*** (after)'
         c: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:stringData:
               f:a: {}
               f:c: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-22>"
      +    time: "<time-step-35>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
           manager: kubectl-patch
           operation: Update
           time: "<time-step-28>"
         name: patched-after
         namespace: shop
         resourceVersion: "<resource-version-47>"
         uid: <uid-47>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-3/v1.Service.shop.annotated-in-status <tmp>/MERGED-4/v1.Service.shop.annotated-in-status
      --- <tmp>/LIVE-3/v1.Service.shop.annotated-in-status
      +++ <tmp>/MERGED-4/v1.Service.shop.annotated-in-status
      @@ -1,42 +1,35 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
      -    a: operator
      +    a: b
         creationTimestamp: "<time-step-22>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:metadata:
      +        f:annotations:
      +          f:a: {}
             f:spec:
               f:clusterIP: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-22>"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:metadata:
      -        f:annotations:
      -          f:a: {}
      -    manager: operator
      -    operation: Update
      -    subresource: status
      -    time: "<time-step-32>"
      +    time: "<time-step-35>"
         name: annotated-in-status
         namespace: shop
         resourceVersion: "<resource-version-50>"
         uid: <uid-50>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl diff --server-side --namespace=shop --force-conflicts -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/batch.v1.Job.shop.deletes-itself <tmp>/MERGED-6/batch.v1.Job.shop.deletes-itself
      --- <tmp>/LIVE-5/batch.v1.Job.shop.deletes-itself
      +++ <tmp>/MERGED-6/batch.v1.Job.shop.deletes-itself
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-35>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-57>
      +    batch.kubernetes.io/job-name: deletes-itself
      +    controller-uid: <uid-57>
      +    job-name: deletes-itself
      +  name: deletes-itself
      +  namespace: shop
      +  uid: <uid-57>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-57>
      +  suspend: false
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-57>
      +        batch.kubernetes.io/job-name: deletes-itself
      +        controller-uid: <uid-57>
      +        job-name: deletes-itself
      +    spec:
      +      containers:
      +      - image: web:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 60
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-5/example.com.v1.Gear.shop.item-taken <tmp>/MERGED-6/example.com.v1.Gear.shop.item-taken
      --- <tmp>/LIVE-5/example.com.v1.Gear.shop.item-taken
      +++ <tmp>/MERGED-6/example.com.v1.Gear.shop.item-taken
      @@ -1,13 +1,13 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         name: item-taken
         namespace: shop
         resourceVersion: "<resource-version-48>"
         uid: <uid-48>
       spec:
         parts:
         - name: own
      -    size: 2
      +    size: 1
      diff -N -U1000000 <tmp>/LIVE-5/example.com.v1.Gear.shop.taken-at-v2 <tmp>/MERGED-6/example.com.v1.Gear.shop.taken-at-v2
      --- <tmp>/LIVE-5/example.com.v1.Gear.shop.taken-at-v2
      +++ <tmp>/MERGED-6/example.com.v1.Gear.shop.taken-at-v2
      @@ -1,11 +1,11 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-22>"
      -  generation: 2
      +  generation: 3
         name: taken-at-v2
         namespace: shop
         resourceVersion: "<resource-version-49>"
         uid: <uid-49>
       spec:
      -  a: operator
      +  a: a
      diff -N -U1000000 <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.ClusterRole..deleted <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.ClusterRole..deleted
      --- <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.ClusterRole..deleted
      +++ <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.ClusterRole..deleted
      @@ -0,0 +1,9 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: ClusterRole
      +metadata:
      +  creationTimestamp: "<time-step-35>"
      +  labels:
      +    a: b
      +  name: deleted
      +  uid: <uid-58>
      +rules: null
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.applied-by-argocd <tmp>/MERGED-6/v1.ConfigMap.shop.applied-by-argocd
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.applied-by-argocd
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.applied-by-argocd
      @@ -1,13 +1,13 @@
       apiVersion: v1
       data:
      -  a: argocd
      +  a: b
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"argocd"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"applied-by-argocd","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"applied-by-argocd","namespace":"shop"}}
         creationTimestamp: "<time-step-22>"
         name: applied-by-argocd
         namespace: shop
         resourceVersion: "<resource-version-40>"
         uid: <uid-40>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.applied-client-side <tmp>/MERGED-6/v1.ConfigMap.shop.applied-client-side
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.applied-client-side
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.applied-client-side
      @@ -1,13 +1,13 @@
       apiVersion: v1
       data:
      -  a: by-hand
      +  a: b
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"by-hand"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"applied-client-side","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b"},"kind":"ConfigMap","metadata":{"name":"applied-client-side","namespace":"shop"}}
         creationTimestamp: "<time-step-22>"
         name: applied-client-side
         namespace: shop
         resourceVersion: "<resource-version-39>"
         uid: <uid-39>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.created-changed <tmp>/MERGED-6/v1.ConfigMap.shop.created-changed
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.created-changed
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.created-changed
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-18>"
         name: created-changed
         namespace: shop
         resourceVersion: "<resource-version-43>"
         uid: <uid-43>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.created-then-deployed <tmp>/MERGED-6/v1.ConfigMap.shop.created-then-deployed
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.created-then-deployed
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.created-then-deployed
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-18>"
         name: created-then-deployed
         namespace: shop
         resourceVersion: "<resource-version-44>"
         uid: <uid-44>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.deleted <tmp>/MERGED-6/v1.ConfigMap.shop.deleted
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.deleted
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.deleted
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-35>"
      +  name: deleted
      +  namespace: shop
      +  uid: <uid-59>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.edited <tmp>/MERGED-6/v1.ConfigMap.shop.edited
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.edited
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.edited
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: aGFuZA==
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: edited
         namespace: shop
         resourceVersion: "<resource-version-37>"
         uid: <uid-37>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.edited-and-shared <tmp>/MERGED-6/v1.ConfigMap.shop.edited-and-shared
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.edited-and-shared
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.edited-and-shared
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: aGFuZA==
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: edited-and-shared
         namespace: shop
         resourceVersion: "<resource-version-38>"
         uid: <uid-38>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.lost-its-last-field <tmp>/MERGED-6/v1.ConfigMap.shop.lost-its-last-field
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.lost-its-last-field
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.lost-its-last-field
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: aGFuZA==
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: lost-its-last-field
         namespace: shop
         resourceVersion: "<resource-version-42>"
         uid: <uid-42>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.no-managed-fields <tmp>/MERGED-6/v1.ConfigMap.shop.no-managed-fields
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.no-managed-fields
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.no-managed-fields
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: no-managed-fields
         namespace: shop
         resourceVersion: "<resource-version-46>"
         uid: <uid-46>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.same-value-as-operator <tmp>/MERGED-6/v1.ConfigMap.shop.same-value-as-operator
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.same-value-as-operator
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.same-value-as-operator
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: same-value-as-operator
         namespace: shop
         resourceVersion: "<resource-version-45>"
         uid: <uid-45>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.taken-by-operator <tmp>/MERGED-6/v1.ConfigMap.shop.taken-by-operator
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.taken-by-operator
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.taken-by-operator
      @@ -1,10 +1,10 @@
       apiVersion: v1
       data:
      -  a: operator
      +  a: b
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-22>"
         name: taken-by-operator
         namespace: shop
         resourceVersion: "<resource-version-41>"
         uid: <uid-41>
      diff -N -U1000000 <tmp>/LIVE-5/v1.LimitRange.shop.respelled-and-changed <tmp>/MERGED-6/v1.LimitRange.shop.respelled-and-changed
      --- <tmp>/LIVE-5/v1.LimitRange.shop.respelled-and-changed
      +++ <tmp>/MERGED-6/v1.LimitRange.shop.respelled-and-changed
      @@ -1,13 +1,13 @@
       apiVersion: v1
       kind: LimitRange
       metadata:
         creationTimestamp: "<time-step-22>"
         name: respelled-and-changed
         namespace: shop
         resourceVersion: "<resource-version-53>"
         uid: <uid-53>
       spec:
         limits:
         - max:
      -      storage: 2Gi
      +      storage: 1Gi
           type: PersistentVolumeClaim
      diff -N -U1000000 <tmp>/LIVE-5/v1.Secret.shop.patched-after <tmp>/MERGED-6/v1.Secret.shop.patched-after
      --- <tmp>/LIVE-5/v1.Secret.shop.patched-after
      +++ <tmp>/MERGED-6/v1.Secret.shop.patched-after
      @@ -1,12 +1,12 @@
       apiVersion: v1
       data:
      -  a: '*** (before)'
      +  a: '*** (after)'
         c: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-22>"
         name: patched-after
         namespace: shop
         resourceVersion: "<resource-version-47>"
         uid: <uid-47>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-5/v1.Service.shop.annotated-in-status <tmp>/MERGED-6/v1.Service.shop.annotated-in-status
      --- <tmp>/LIVE-5/v1.Service.shop.annotated-in-status
      +++ <tmp>/MERGED-6/v1.Service.shop.annotated-in-status
      @@ -1,23 +1,23 @@
       apiVersion: v1
       kind: Service
       metadata:
         annotations:
      -    a: operator
      +    a: b
         creationTimestamp: "<time-step-22>"
         name: annotated-in-status
         namespace: shop
         resourceVersion: "<resource-version-50>"
         uid: <uid-50>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         - IPv6
         ipFamilyPolicy: RequireDualStack
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA=="
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "edited",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-37>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA=="
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "edited-and-shared",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-38>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "by-hand"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"by-hand\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"applied-client-side\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-26>"
                          }
                      ],
                      "name": "applied-client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "argocd"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"argocd\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"applied-by-argocd\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "argocd-controller",
                              "operation": "Update",
                              "time": "<time-step-27>"
                          }
                      ],
                      "name": "applied-by-argocd",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-40>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "operator"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "taken-by-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-41>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA=="
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "lost-its-last-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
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
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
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
                      "creationTimestamp": "<time-step-18>",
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
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "created-then-deployed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-44>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "same-value-as-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-45>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "name": "no-managed-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-46>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "aGFuZA==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "patched-after",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-47>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"own\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"own\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:size": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "item-taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-48>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "own",
                              "size": 2
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v2",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "taken-at-v2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-49>"
                  },
                  "spec": {
                      "a": "operator"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "annotations": {
                          "a": "operator"
                      },
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-32>"
                          }
                      ],
                      "name": "annotated-in-status",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-50>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "respelled-by-operator",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-51>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "max": {
                                  "storage": "1Gi"
                              },
                              "type": "PersistentVolumeClaim"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "respelled-by-hand",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-52>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "max": {
                                  "storage": "1Gi"
                              },
                              "type": "PersistentVolumeClaim"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-22>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "respelled-and-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-53>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "max": {
                                  "storage": "2Gi"
                              },
                              "type": "PersistentVolumeClaim"
                          }
                      ]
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
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap sluiceway-511ae4ed0e3a6cff --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"listed\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "new-manager.yaml"
              },
              "creationTimestamp": "<time-step-22>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-511ae4ed0e3a6cff",
              "namespace": "shop",
              "resourceVersion": "<resource-version-54>",
              "uid": "<uid-60>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop --field-manager=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      W diff.go:723] Object (/v1, Kind=ConfigMap: listed) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "kubectl-create" using v1: .data.a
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
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "listed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-61>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"listed\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "new-manager.yaml"
                      },
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "sluiceway-511ae4ed0e3a6cff",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-60>"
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
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --field-manager=shop --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.listed <tmp>/MERGED-8/v1.ConfigMap.shop.listed
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.listed
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.listed
      @@ -1,20 +1,26 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-18>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-35>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-18>"
         name: listed
         namespace: shop
         resourceVersion: "<resource-version-55>"
         uid: <uid-61>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-511ae4ed0e3a6cff <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-511ae4ed0e3a6cff
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-511ae4ed0e3a6cff
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-511ae4ed0e3a6cff
      @@ -1,29 +1,41 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"listed"}
       kind: ConfigMap
       metadata:
         annotations:
           sluiceway.dev/stack: new-manager.yaml
         creationTimestamp: "<time-step-22>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:objects: {}
             f:metadata:
               f:annotations:
                 f:sluiceway.dev/stack: {}
               f:labels:
                 f:app.kubernetes.io/managed-by: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:objects: {}
      +      f:metadata:
      +        f:annotations:
      +          f:sluiceway.dev/stack: {}
      +        f:labels:
      +          f:app.kubernetes.io/managed-by: {}
           manager: kubectl
           operation: Apply
           time: "<time-step-22>"
         name: sluiceway-511ae4ed0e3a6cff
         namespace: shop
         resourceVersion: "<resource-version-54>"
         uid: <uid-60>
  - run: kubectl get configmap sluiceway-8a40a61c36dff7c4 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"listed\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "own-manager.yaml"
              },
              "creationTimestamp": "<time-step-22>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-8a40a61c36dff7c4",
              "namespace": "shop",
              "resourceVersion": "<resource-version-56>",
              "uid": "<uid-62>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff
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
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "listed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-61>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"listed\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "own-manager.yaml"
                      },
                      "creationTimestamp": "<time-step-22>",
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
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "sluiceway-8a40a61c36dff7c4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-56>",
                      "uid": "<uid-62>"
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
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-35>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.listed <tmp>/MERGED-10/v1.ConfigMap.shop.listed
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.listed
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.listed
      @@ -1,20 +1,26 @@
       apiVersion: v1
       data:
      -  a: b
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-18>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-35>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
           manager: kubectl-create
           operation: Update
           time: "<time-step-18>"
         name: listed
         namespace: shop
         resourceVersion: "<resource-version-55>"
         uid: <uid-61>

format: 2
scenario: concurrency
description: 'With concurrency the set is asked about in parts, side by side, and its many roles are read as a list. The row is the same: also of one that was applied client-side and loses a label with its first server-side apply.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:d75cf471cd328477c8d6a36d8346c65a9af088d655bd73812ff0056a2f278789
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
    many/all.yaml: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: b}, rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: c}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: d}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: e}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: f}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: alone}}
    sluiceway.yaml: |
      stacks:
      - path: many
        tool: kubectl
        options:
          namespace: shop
          concurrency: 8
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
    stdout: &version |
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
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    in: <root>/many
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.a <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.a
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.a
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.a
      @@ -1,20 +1,20 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"labels":{"old":"label"},"name":"a","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"a","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
         creationTimestamp: "<time-step-2>"
         labels:
           old: label
         name: a
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
         - get
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.b <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.b
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.b
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.b
      @@ -1,18 +1,18 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"name":"b","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"b","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["list"]}]}
         creationTimestamp: "<time-step-2>"
         name: b
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
      -  - get
      +  - list
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.c <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.c
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.c
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.c
      @@ -1,18 +1,18 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"name":"c","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"c","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
         creationTimestamp: "<time-step-2>"
         name: c
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
         - get
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.d <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.d
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.d
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.d
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-5>"
      +  name: d
      +  namespace: shop
      +  uid: <uid-4>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.e <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.e
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.e
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.e
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-5>"
      +  name: e
      +  namespace: shop
      +  uid: <uid-5>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.f <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.f
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.f
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.f
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-5>"
      +  name: f
      +  namespace: shop
      +  uid: <uid-6>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.alone <tmp>/MERGED-2/v1.ConfigMap.shop.alone
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.alone
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.alone
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-5>"
      +  name: alone
      +  namespace: shop
      +  uid: <uid-7>
  - run: kubectl get Role.v1.rbac.authorization.k8s.io --namespace=shop --ignore-not-found --show-managed-fields --output=json
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"annotations\":{},\"labels\":{\"old\":\"label\"},\"name\":\"a\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "old": "label"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:old": {}
                                      }
                                  },
                                  "f:rules": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"annotations\":{},\"name\":\"b\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:rules": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"annotations\":{},\"name\":\"c\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:rules": {}
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "somebody-elses",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-8>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml -f <tmp>/key.yaml
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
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
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: deploy
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    in: <root>/many
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.a <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.a
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.a
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.a
      @@ -1,20 +1,20 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"labels":{"old":"label"},"name":"a","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"a","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
         creationTimestamp: "<time-step-2>"
         labels:
           old: label
         name: a
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
         - get
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.b <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.b
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.b
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.b
      @@ -1,18 +1,18 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"name":"b","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"b","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["list"]}]}
         creationTimestamp: "<time-step-2>"
         name: b
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
      -  - get
      +  - list
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.c <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.c
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.c
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.c
      @@ -1,18 +1,18 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"name":"c","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"c","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
         creationTimestamp: "<time-step-2>"
         name: c
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
         - get
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.d <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.d
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.d
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.d
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  name: d
      +  namespace: shop
      +  uid: <uid-10>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.e <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.e
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.e
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.e
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  name: e
      +  namespace: shop
      +  uid: <uid-11>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.f <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.f
      --- <tmp>/LIVE-3/rbac.authorization.k8s.io.v1.Role.shop.f
      +++ <tmp>/MERGED-4/rbac.authorization.k8s.io.v1.Role.shop.f
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  name: f
      +  namespace: shop
      +  uid: <uid-12>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.alone <tmp>/MERGED-4/v1.ConfigMap.shop.alone
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.alone
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.alone
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  name: alone
      +  namespace: shop
      +  uid: <uid-13>
  - run: kubectl get Role.v1.rbac.authorization.k8s.io --namespace=shop --ignore-not-found --show-managed-fields --output=json
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml -f <tmp>/key.yaml
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl apply --server-side --namespace=shop -f <set>
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      role.rbac.authorization.k8s.io/a serverside-applied
      role.rbac.authorization.k8s.io/b serverside-applied
      role.rbac.authorization.k8s.io/c serverside-applied
      role.rbac.authorization.k8s.io/d serverside-applied
      role.rbac.authorization.k8s.io/e serverside-applied
      role.rbac.authorization.k8s.io/f serverside-applied
      configmap/alone serverside-applied
- preview: after
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    in: <root>/many
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get Role.v1.rbac.authorization.k8s.io --namespace=shop --ignore-not-found --show-managed-fields --output=json
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"name\":\"a\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-last-applied",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "a",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-1>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"name\":\"b\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"list\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-last-applied",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-2>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "list"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"name\":\"c\",\"namespace\":\"shop\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}]}\n"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-last-applied",
                              "operation": "Apply"
                          }
                      ],
                      "name": "c",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-3>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "d",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-14>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "e",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-15>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "f",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-16>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "somebody-elses",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-8>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get"
                          ]
                      }
                  ]
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml -f <tmp>/key.yaml
    in: <root>/many
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "name": "alone",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-17>"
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
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

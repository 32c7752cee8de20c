format: 2
scenario: parallel
description: 'Previews as a real job runs them: large sets are compared and read in parts, small stacks share one list, and an object that someone writes during the preview is read again.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:d522fe38a1233f7d725f7b72c9d27d7aa9ef03cdaa4ef44608d9b8e3613cea8f
scenario_digest: sha256:b33607fe6490abd2956c616b1040862e
steps:
- preview: scan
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
    eight.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r1, labels: {a: new}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r2, labels: {a: new}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r3, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r4, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r5, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r6, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r7, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r8, labels: {a: b}}}
    listed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: first, namespace: shop}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: second, namespace: shop}, stringData: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: listed-second, namespace: shop, labels: {a: new}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: listed-first, namespace: shop, labels: {a: new}}}
    secret.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: new}, stringData: {a: b}}
    sluiceway.yaml: |
      stacks:
      - path: eight.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: listed.yaml
        tool: kubectl
        options:
          concurrency: 25
      - path: secret.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: small.yaml
        name: first
        tool: kubectl
        options:
          namespace: shop
      - path: small.yaml
        name: second
        tool: kubectl
        options:
          namespace: shop
      - path: small.yaml
        name: third
        tool: kubectl
        options:
          namespace: shop
      - path: then-changed.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: then-client-side.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: then-in-sync.yaml
        tool: kubectl
        options:
          namespace: shop
    small.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: small, labels: {a: b}}}
    then-changed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: changed, labels: {a: new}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: new, labels: {a: new}}}
    then-client-side.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: client-side, labels: {a: b}}}
    then-in-sync.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: small, labels: {a: b}}}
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
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.r1 <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.r1
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.r1
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.r1
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: r1
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.r2 <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.r2
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.r2
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.r2
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: r2
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.r8 <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.r8
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.r8
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.r8
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  labels:
      +    a: b
      +  name: r8
      +  namespace: shop
      +  uid: <uid-3>
      +rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r5",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r7",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --concurrency=25 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ServiceAccount.shop.listed-first <tmp>/MERGED-4/v1.ServiceAccount.shop.listed-first
      --- <tmp>/LIVE-3/v1.ServiceAccount.shop.listed-first
      +++ <tmp>/MERGED-4/v1.ServiceAccount.shop.listed-first
      @@ -1,10 +1,10 @@
       apiVersion: v1
       kind: ServiceAccount
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: listed-first
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ServiceAccount.shop.listed-second <tmp>/MERGED-4/v1.ServiceAccount.shop.listed-second
      --- <tmp>/LIVE-3/v1.ServiceAccount.shop.listed-second
      +++ <tmp>/MERGED-4/v1.ServiceAccount.shop.listed-second
      @@ -1,10 +1,10 @@
       apiVersion: v1
       kind: ServiceAccount
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: listed-second
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-11>
  - run: kubectl get ServiceAccount.v1. --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-0>",
                      "name": "default",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "listed-first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "listed-second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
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
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "type": "Opaque"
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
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
      diff -N -U1000000 <tmp>/LIVE-5/v1.Secret.shop.new <tmp>/MERGED-6/v1.Secret.shop.new
      --- <tmp>/LIVE-5/v1.Secret.shop.new
      +++ <tmp>/MERGED-6/v1.Secret.shop.new
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  a: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  name: new
      +  namespace: shop
      +  uid: <uid-15>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "small",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-16>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/rbac.authorization.k8s.io.v1.Role.shop.changed <tmp>/MERGED-8/rbac.authorization.k8s.io.v1.Role.shop.changed
      --- <tmp>/LIVE-7/rbac.authorization.k8s.io.v1.Role.shop.changed
      +++ <tmp>/MERGED-8/rbac.authorization.k8s.io.v1.Role.shop.changed
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-17>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-7/rbac.authorization.k8s.io.v1.Role.shop.new <tmp>/MERGED-8/rbac.authorization.k8s.io.v1.Role.shop.new
      --- <tmp>/LIVE-7/rbac.authorization.k8s.io.v1.Role.shop.new
      +++ <tmp>/MERGED-8/rbac.authorization.k8s.io.v1.Role.shop.new
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  labels:
      +    a: new
      +  name: new
      +  namespace: shop
      +  uid: <uid-18>
      +rules: null
  - run: kubectl get Role.v1.rbac.authorization.k8s.io --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "ann",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-19>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "serviceaccounts",
                              "secrets"
                          ],
                          "verbs": [
                              "get",
                              "patch"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-17>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"annotations\":{},\"labels\":{\"a\":\"b\",\"c\":\"d\"},\"name\":\"client-side\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-11>",
                      "labels": {
                          "a": "b",
                          "c": "d"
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
                                          "f:a": {},
                                          "f:c": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-20>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r5",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r7",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "small",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-16>"
                  },
                  "rules": null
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
      diff -N -U1000000 <tmp>/LIVE-9/rbac.authorization.k8s.io.v1.Role.shop.client-side <tmp>/MERGED-10/rbac.authorization.k8s.io.v1.Role.shop.client-side
      --- <tmp>/LIVE-9/rbac.authorization.k8s.io.v1.Role.shop.client-side
      +++ <tmp>/MERGED-10/rbac.authorization.k8s.io.v1.Role.shop.client-side
      @@ -1,15 +1,15 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{},"labels":{"a":"b","c":"d"},"name":"client-side","namespace":"shop"}}
      +      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"labels":{"a":"b"},"name":"client-side","namespace":"shop"}}
         creationTimestamp: "<time-step-11>"
         labels:
           a: b
           c: d
         name: client-side
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-20>
       rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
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
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"annotations\":{},\"labels\":{\"a\":\"b\",\"c\":\"d\"},\"name\":\"client-side\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-11>",
                      "labels": {
                          "a": "b",
                          "c": "d"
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
                                          "f:a": {},
                                          "f:c": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-20>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
- diff: diff
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --raw=/version
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |-
      {
        "major": "1",
        "minor": "34",
        "emulationMajor": "1",
        "emulationMinor": "34",
        "minCompatibilityMajor": "1",
        "minCompatibilityMinor": "33",
        "gitVersion": "v1.34.4",
        "gitCommit": "$Format:%H$",
        "gitTreeState": "",
        "buildDate": "1970-01-01T00:00:00Z",
        "goVersion": "go1.26.8",
        "compiler": "gc",
        "platform": "linux/amd64"
      }
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-11/rbac.authorization.k8s.io.v1.Role.shop.r1 <tmp>/MERGED-12/rbac.authorization.k8s.io.v1.Role.shop.r1
      --- <tmp>/LIVE-11/rbac.authorization.k8s.io.v1.Role.shop.r1
      +++ <tmp>/MERGED-12/rbac.authorization.k8s.io.v1.Role.shop.r1
      @@ -3,7 +3,7 @@
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: r1
         namespace: shop
         resourceVersion: "<resource-version-1>"
      diff -u -N <tmp>/LIVE-11/rbac.authorization.k8s.io.v1.Role.shop.r2 <tmp>/MERGED-12/rbac.authorization.k8s.io.v1.Role.shop.r2
      --- <tmp>/LIVE-11/rbac.authorization.k8s.io.v1.Role.shop.r2
      +++ <tmp>/MERGED-12/rbac.authorization.k8s.io.v1.Role.shop.r2
      @@ -3,7 +3,7 @@
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: r2
         namespace: shop
         resourceVersion: "<resource-version-2>"
      diff -u -N <tmp>/LIVE-11/rbac.authorization.k8s.io.v1.Role.shop.r8 <tmp>/MERGED-12/rbac.authorization.k8s.io.v1.Role.shop.r8
      --- <tmp>/LIVE-11/rbac.authorization.k8s.io.v1.Role.shop.r8
      +++ <tmp>/MERGED-12/rbac.authorization.k8s.io.v1.Role.shop.r8
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  labels:
      +    a: b
      +  name: r8
      +  namespace: shop
      +  uid: <uid-21>
      +rules: null
- preview: denied
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --concurrency=25 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-13/v1.ServiceAccount.shop.listed-first <tmp>/MERGED-14/v1.ServiceAccount.shop.listed-first
      --- <tmp>/LIVE-13/v1.ServiceAccount.shop.listed-first
      +++ <tmp>/MERGED-14/v1.ServiceAccount.shop.listed-first
      @@ -1,10 +1,10 @@
       apiVersion: v1
       kind: ServiceAccount
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: listed-first
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-13/v1.ServiceAccount.shop.listed-second <tmp>/MERGED-14/v1.ServiceAccount.shop.listed-second
      --- <tmp>/LIVE-13/v1.ServiceAccount.shop.listed-second
      +++ <tmp>/MERGED-14/v1.ServiceAccount.shop.listed-second
      @@ -1,10 +1,10 @@
       apiVersion: v1
       kind: ServiceAccount
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: listed-second
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-11>
  - run: kubectl get ServiceAccount.v1. --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): serviceaccounts is forbidden: User "ann" cannot list resource "serviceaccounts" in API group "" in the namespace "shop"
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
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
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "type": "Opaque"
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: &get-4 |
      Error from server (Forbidden): configmaps "kube-root-ca.crt" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-13>"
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
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-14>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "listed-second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-11>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "listed-first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: *get-4
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): configmaps "kube-root-ca.crt" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "default"
- preview: one-of-eight-written
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-15/rbac.authorization.k8s.io.v1.Role.shop.r1 <tmp>/MERGED-16/rbac.authorization.k8s.io.v1.Role.shop.r1
      --- <tmp>/LIVE-15/rbac.authorization.k8s.io.v1.Role.shop.r1
      +++ <tmp>/MERGED-16/rbac.authorization.k8s.io.v1.Role.shop.r1
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: r1
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-15/rbac.authorization.k8s.io.v1.Role.shop.r2 <tmp>/MERGED-16/rbac.authorization.k8s.io.v1.Role.shop.r2
      --- <tmp>/LIVE-15/rbac.authorization.k8s.io.v1.Role.shop.r2
      +++ <tmp>/MERGED-16/rbac.authorization.k8s.io.v1.Role.shop.r2
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: r2
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-15/rbac.authorization.k8s.io.v1.Role.shop.r8 <tmp>/MERGED-16/rbac.authorization.k8s.io.v1.Role.shop.r8
      --- <tmp>/LIVE-15/rbac.authorization.k8s.io.v1.Role.shop.r8
      +++ <tmp>/MERGED-16/rbac.authorization.k8s.io.v1.Role.shop.r8
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-16>"
      +  labels:
      +    a: b
      +  name: r8
      +  namespace: shop
      +  uid: <uid-22>
      +rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "by": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "r1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-1>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r2",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "by": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "r3",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-4>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r4",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r5",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r6",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "rules": null
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "r7",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-17/rbac.authorization.k8s.io.v1.Role.shop.r1 <tmp>/MERGED-18/rbac.authorization.k8s.io.v1.Role.shop.r1
      --- <tmp>/LIVE-17/rbac.authorization.k8s.io.v1.Role.shop.r1
      +++ <tmp>/MERGED-18/rbac.authorization.k8s.io.v1.Role.shop.r1
      @@ -1,12 +1,12 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
           by: hand
         name: r1
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-1>
       rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "by": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "r1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-1>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: written-each-time
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-19/rbac.authorization.k8s.io.v1.Role.shop.changed <tmp>/MERGED-20/rbac.authorization.k8s.io.v1.Role.shop.changed
      --- <tmp>/LIVE-19/rbac.authorization.k8s.io.v1.Role.shop.changed
      +++ <tmp>/MERGED-20/rbac.authorization.k8s.io.v1.Role.shop.changed
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-17>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-19/rbac.authorization.k8s.io.v1.Role.shop.new <tmp>/MERGED-20/rbac.authorization.k8s.io.v1.Role.shop.new
      --- <tmp>/LIVE-19/rbac.authorization.k8s.io.v1.Role.shop.new
      +++ <tmp>/MERGED-20/rbac.authorization.k8s.io.v1.Role.shop.new
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  labels:
      +    a: new
      +  name: new
      +  namespace: shop
      +  uid: <uid-23>
      +rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "first": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:first": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-17>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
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
      diff -N -U1000000 <tmp>/LIVE-21/rbac.authorization.k8s.io.v1.Role.shop.changed <tmp>/MERGED-22/rbac.authorization.k8s.io.v1.Role.shop.changed
      --- <tmp>/LIVE-21/rbac.authorization.k8s.io.v1.Role.shop.changed
      +++ <tmp>/MERGED-22/rbac.authorization.k8s.io.v1.Role.shop.changed
      @@ -1,12 +1,12 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
           first: hand
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-20>"
         uid: <uid-17>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-21/rbac.authorization.k8s.io.v1.Role.shop.new <tmp>/MERGED-22/rbac.authorization.k8s.io.v1.Role.shop.new
      --- <tmp>/LIVE-21/rbac.authorization.k8s.io.v1.Role.shop.new
      +++ <tmp>/MERGED-22/rbac.authorization.k8s.io.v1.Role.shop.new
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  labels:
      +    a: new
      +  name: new
      +  namespace: shop
      +  uid: <uid-24>
      +rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "first": "hand",
                          "second": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:first": {},
                                          "f:second": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-17>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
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
      diff -N -U1000000 <tmp>/LIVE-23/rbac.authorization.k8s.io.v1.Role.shop.changed <tmp>/MERGED-24/rbac.authorization.k8s.io.v1.Role.shop.changed
      --- <tmp>/LIVE-23/rbac.authorization.k8s.io.v1.Role.shop.changed
      +++ <tmp>/MERGED-24/rbac.authorization.k8s.io.v1.Role.shop.changed
      @@ -1,13 +1,13 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
           first: hand
           second: hand
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-21>"
         uid: <uid-17>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-23/rbac.authorization.k8s.io.v1.Role.shop.new <tmp>/MERGED-24/rbac.authorization.k8s.io.v1.Role.shop.new
      --- <tmp>/LIVE-23/rbac.authorization.k8s.io.v1.Role.shop.new
      +++ <tmp>/MERGED-24/rbac.authorization.k8s.io.v1.Role.shop.new
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  labels:
      +    a: new
      +  name: new
      +  namespace: shop
      +  uid: <uid-25>
      +rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "first": "hand",
                          "second": "hand",
                          "third": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:first": {},
                                          "f:second": {},
                                          "f:third": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-17>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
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
      diff -N -U1000000 <tmp>/LIVE-25/rbac.authorization.k8s.io.v1.Role.shop.changed <tmp>/MERGED-26/rbac.authorization.k8s.io.v1.Role.shop.changed
      --- <tmp>/LIVE-25/rbac.authorization.k8s.io.v1.Role.shop.changed
      +++ <tmp>/MERGED-26/rbac.authorization.k8s.io.v1.Role.shop.changed
      @@ -1,14 +1,14 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
           first: hand
           second: hand
           third: hand
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-22>"
         uid: <uid-17>
       rules: null
      diff -N -U1000000 <tmp>/LIVE-25/rbac.authorization.k8s.io.v1.Role.shop.new <tmp>/MERGED-26/rbac.authorization.k8s.io.v1.Role.shop.new
      --- <tmp>/LIVE-25/rbac.authorization.k8s.io.v1.Role.shop.new
      +++ <tmp>/MERGED-26/rbac.authorization.k8s.io.v1.Role.shop.new
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  labels:
      +    a: new
      +  name: new
      +  namespace: shop
      +  uid: <uid-26>
      +rules: null
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "a": "b",
                          "first": "hand",
                          "fourth": "hand",
                          "second": "hand",
                          "third": "hand"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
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
                              "time": "<time-step-10>"
                          },
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:first": {},
                                          "f:fourth": {},
                                          "f:second": {},
                                          "f:third": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-17>"
                  },
                  "rules": null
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
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- diff: conflict
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --raw=/version
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    env: {TMPDIR: <tmp>}
    exit: 2
    stderr: |
      W diff.go:723] Object (rbac.authorization.k8s.io/v1, Kind=Role: r2) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "kubectl-label" using rbac.authorization.k8s.io/v1: .metadata.labels.a
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --concurrency=8 -f <tmp>/parts
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-27/rbac.authorization.k8s.io.v1.Role.shop.r1 <tmp>/MERGED-28/rbac.authorization.k8s.io.v1.Role.shop.r1
      --- <tmp>/LIVE-27/rbac.authorization.k8s.io.v1.Role.shop.r1
      +++ <tmp>/MERGED-28/rbac.authorization.k8s.io.v1.Role.shop.r1
      @@ -3,7 +3,7 @@
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: b
      +    a: new
           by: hand
         name: r1
         namespace: shop
      diff -u -N <tmp>/LIVE-27/rbac.authorization.k8s.io.v1.Role.shop.r2 <tmp>/MERGED-28/rbac.authorization.k8s.io.v1.Role.shop.r2
      --- <tmp>/LIVE-27/rbac.authorization.k8s.io.v1.Role.shop.r2
      +++ <tmp>/MERGED-28/rbac.authorization.k8s.io.v1.Role.shop.r2
      @@ -3,7 +3,7 @@
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
      -    a: by-hand
      +    a: new
         name: r2
         namespace: shop
         resourceVersion: "<resource-version-24>"
      diff -u -N <tmp>/LIVE-27/rbac.authorization.k8s.io.v1.Role.shop.r8 <tmp>/MERGED-28/rbac.authorization.k8s.io.v1.Role.shop.r8
      --- <tmp>/LIVE-27/rbac.authorization.k8s.io.v1.Role.shop.r8
      +++ <tmp>/MERGED-28/rbac.authorization.k8s.io.v1.Role.shop.r8
      @@ -0,0 +1,10 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  labels:
      +    a: b
      +  name: r8
      +  namespace: shop
      +  uid: <uid-27>
      +rules: null
- preview: one-of-many-invalid
  files:
    eight.yaml: |
      apiVersion: v1
      kind: ServiceAccountList
      items:
        - metadata: {name: a01}
        - metadata: {name: a02}
        - metadata: {name: a03}
        - metadata: {name: a04}
        - metadata: {name: a05}
        - metadata: {name: a06}
        - metadata: {name: a07}
        - metadata: {name: a08}
        - metadata: {name: a09}
        - metadata: {name: a10}
        - metadata: {name: a11}
        - metadata: {name: a12}
        - metadata: {name: a13}
        - metadata: {name: a14}
        - metadata: {name: a15}
        - metadata: {name: a16}
        - metadata: {name: a17}
        - metadata: {name: a18}
        - metadata: {name: a19}
        - metadata: {name: a20}
        - metadata: {name: a21}
        - metadata: {name: a22}
        - metadata: {name: a23}
        - metadata: {name: a24}
        - metadata: {name: a25}
        - metadata: {name: a26}
        - metadata: {name: a27}
        - metadata: {name: a28}
        - metadata: {name: a29}
        - metadata: {name: a30}
        - metadata: {name: a31}
        - metadata: {name: a32}
        - metadata: {name: a33}
        - metadata: {name: a34}
        - metadata: {name: a35}
        - metadata: {name: a36}
        - metadata: {name: a37}
        - metadata: {name: a38}
        - metadata: {name: a39}
        - metadata: {name: a40}
        - metadata: {name: a41}
        - metadata: {name: a42}
        - metadata: {name: a43}
        - metadata: {name: a44}
        - metadata: {name: a45}
        - metadata: {name: a46}
        - metadata: {name: a47}
        - metadata: {name: a48}
        - metadata: {name: a49}
        - metadata: {name: Invalid}
        - metadata: {name: a51}
        - metadata: {name: a52}
        - metadata: {name: a53}
        - metadata: {name: a54}
        - metadata: {name: a55}
        - metadata: {name: a56}
        - metadata: {name: a57}
        - metadata: {name: a58}
        - metadata: {name: a59}
        - metadata: {name: a60}
        - metadata: {name: a61}
        - metadata: {name: a62}
        - metadata: {name: a63}
        - metadata: {name: a64}
        - metadata: {name: a65}
        - metadata: {name: a66}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop --concurrency=16 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      The ServiceAccount "Invalid" is invalid: metadata.name: Invalid value: "Invalid": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
  - run: kubectl get ServiceAccount.v1. --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
              "resourceVersion": "<resource-version-8>",
              "uid": "<uid-9>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop --concurrency=16 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a01 <tmp>/MERGED-30/v1.ServiceAccount.shop.a01
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a01
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a01
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a01
      +  namespace: shop
      +  uid: <uid-28>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a02 <tmp>/MERGED-30/v1.ServiceAccount.shop.a02
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a02
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a02
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a02
      +  namespace: shop
      +  uid: <uid-29>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a03 <tmp>/MERGED-30/v1.ServiceAccount.shop.a03
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a03
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a03
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a03
      +  namespace: shop
      +  uid: <uid-30>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a04 <tmp>/MERGED-30/v1.ServiceAccount.shop.a04
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a04
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a04
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a04
      +  namespace: shop
      +  uid: <uid-31>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a05 <tmp>/MERGED-30/v1.ServiceAccount.shop.a05
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a05
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a05
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a05
      +  namespace: shop
      +  uid: <uid-32>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a06 <tmp>/MERGED-30/v1.ServiceAccount.shop.a06
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a06
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a06
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a06
      +  namespace: shop
      +  uid: <uid-33>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a07 <tmp>/MERGED-30/v1.ServiceAccount.shop.a07
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a07
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a07
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a07
      +  namespace: shop
      +  uid: <uid-34>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a08 <tmp>/MERGED-30/v1.ServiceAccount.shop.a08
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a08
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a08
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a08
      +  namespace: shop
      +  uid: <uid-35>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a09 <tmp>/MERGED-30/v1.ServiceAccount.shop.a09
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a09
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a09
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a09
      +  namespace: shop
      +  uid: <uid-36>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a10 <tmp>/MERGED-30/v1.ServiceAccount.shop.a10
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a10
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a10
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a10
      +  namespace: shop
      +  uid: <uid-37>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a11 <tmp>/MERGED-30/v1.ServiceAccount.shop.a11
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a11
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a11
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a11
      +  namespace: shop
      +  uid: <uid-38>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a12 <tmp>/MERGED-30/v1.ServiceAccount.shop.a12
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a12
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a12
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a12
      +  namespace: shop
      +  uid: <uid-39>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a13 <tmp>/MERGED-30/v1.ServiceAccount.shop.a13
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a13
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a13
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a13
      +  namespace: shop
      +  uid: <uid-40>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a14 <tmp>/MERGED-30/v1.ServiceAccount.shop.a14
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a14
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a14
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a14
      +  namespace: shop
      +  uid: <uid-41>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a15 <tmp>/MERGED-30/v1.ServiceAccount.shop.a15
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a15
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a15
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a15
      +  namespace: shop
      +  uid: <uid-42>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a16 <tmp>/MERGED-30/v1.ServiceAccount.shop.a16
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a16
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a16
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a16
      +  namespace: shop
      +  uid: <uid-43>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a17 <tmp>/MERGED-30/v1.ServiceAccount.shop.a17
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a17
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a17
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a17
      +  namespace: shop
      +  uid: <uid-44>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a18 <tmp>/MERGED-30/v1.ServiceAccount.shop.a18
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a18
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a18
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a18
      +  namespace: shop
      +  uid: <uid-45>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a19 <tmp>/MERGED-30/v1.ServiceAccount.shop.a19
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a19
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a19
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a19
      +  namespace: shop
      +  uid: <uid-46>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a20 <tmp>/MERGED-30/v1.ServiceAccount.shop.a20
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a20
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a20
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a20
      +  namespace: shop
      +  uid: <uid-47>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a21 <tmp>/MERGED-30/v1.ServiceAccount.shop.a21
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a21
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a21
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a21
      +  namespace: shop
      +  uid: <uid-48>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a22 <tmp>/MERGED-30/v1.ServiceAccount.shop.a22
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a22
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a22
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a22
      +  namespace: shop
      +  uid: <uid-49>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a23 <tmp>/MERGED-30/v1.ServiceAccount.shop.a23
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a23
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a23
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a23
      +  namespace: shop
      +  uid: <uid-50>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a24 <tmp>/MERGED-30/v1.ServiceAccount.shop.a24
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a24
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a24
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a24
      +  namespace: shop
      +  uid: <uid-51>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a25 <tmp>/MERGED-30/v1.ServiceAccount.shop.a25
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a25
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a25
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a25
      +  namespace: shop
      +  uid: <uid-52>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a26 <tmp>/MERGED-30/v1.ServiceAccount.shop.a26
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a26
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a26
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a26
      +  namespace: shop
      +  uid: <uid-53>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a27 <tmp>/MERGED-30/v1.ServiceAccount.shop.a27
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a27
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a27
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a27
      +  namespace: shop
      +  uid: <uid-54>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a28 <tmp>/MERGED-30/v1.ServiceAccount.shop.a28
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a28
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a28
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a28
      +  namespace: shop
      +  uid: <uid-55>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a29 <tmp>/MERGED-30/v1.ServiceAccount.shop.a29
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a29
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a29
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a29
      +  namespace: shop
      +  uid: <uid-56>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a30 <tmp>/MERGED-30/v1.ServiceAccount.shop.a30
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a30
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a30
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a30
      +  namespace: shop
      +  uid: <uid-57>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a31 <tmp>/MERGED-30/v1.ServiceAccount.shop.a31
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a31
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a31
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a31
      +  namespace: shop
      +  uid: <uid-58>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a32 <tmp>/MERGED-30/v1.ServiceAccount.shop.a32
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a32
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a32
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a32
      +  namespace: shop
      +  uid: <uid-59>
      diff -N -U1000000 <tmp>/LIVE-29/v1.ServiceAccount.shop.a33 <tmp>/MERGED-30/v1.ServiceAccount.shop.a33
      --- <tmp>/LIVE-29/v1.ServiceAccount.shop.a33
      +++ <tmp>/MERGED-30/v1.ServiceAccount.shop.a33
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: a33
      +  namespace: shop
      +  uid: <uid-60>
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      serviceaccount/a01 serverside-applied (server dry run)
      serviceaccount/a02 serverside-applied (server dry run)
      serviceaccount/a03 serverside-applied (server dry run)
      serviceaccount/a04 serverside-applied (server dry run)
      serviceaccount/a05 serverside-applied (server dry run)
      serviceaccount/a06 serverside-applied (server dry run)
      serviceaccount/a07 serverside-applied (server dry run)
      serviceaccount/a08 serverside-applied (server dry run)
      serviceaccount/a09 serverside-applied (server dry run)
      serviceaccount/a10 serverside-applied (server dry run)
      serviceaccount/a11 serverside-applied (server dry run)
      serviceaccount/a12 serverside-applied (server dry run)
      serviceaccount/a13 serverside-applied (server dry run)
      serviceaccount/a14 serverside-applied (server dry run)
      serviceaccount/a15 serverside-applied (server dry run)
      serviceaccount/a16 serverside-applied (server dry run)
      serviceaccount/a17 serverside-applied (server dry run)
      serviceaccount/a18 serverside-applied (server dry run)
      serviceaccount/a19 serverside-applied (server dry run)
      serviceaccount/a20 serverside-applied (server dry run)
      serviceaccount/a21 serverside-applied (server dry run)
      serviceaccount/a22 serverside-applied (server dry run)
      serviceaccount/a23 serverside-applied (server dry run)
      serviceaccount/a24 serverside-applied (server dry run)
      serviceaccount/a25 serverside-applied (server dry run)
      serviceaccount/a26 serverside-applied (server dry run)
      serviceaccount/a27 serverside-applied (server dry run)
      serviceaccount/a28 serverside-applied (server dry run)
      serviceaccount/a29 serverside-applied (server dry run)
      serviceaccount/a30 serverside-applied (server dry run)
      serviceaccount/a31 serverside-applied (server dry run)
      serviceaccount/a32 serverside-applied (server dry run)
      serviceaccount/a33 serverside-applied (server dry run)
      serviceaccount/a34 serverside-applied (server dry run)
      serviceaccount/a35 serverside-applied (server dry run)
      serviceaccount/a36 serverside-applied (server dry run)
      serviceaccount/a37 serverside-applied (server dry run)
      serviceaccount/a38 serverside-applied (server dry run)
      serviceaccount/a39 serverside-applied (server dry run)
      serviceaccount/a40 serverside-applied (server dry run)
      serviceaccount/a41 serverside-applied (server dry run)
      serviceaccount/a42 serverside-applied (server dry run)
      serviceaccount/a43 serverside-applied (server dry run)
      serviceaccount/a44 serverside-applied (server dry run)
      serviceaccount/a45 serverside-applied (server dry run)
      serviceaccount/a46 serverside-applied (server dry run)
      serviceaccount/a47 serverside-applied (server dry run)
      serviceaccount/a48 serverside-applied (server dry run)
      serviceaccount/a49 serverside-applied (server dry run)
      serviceaccount/a51 serverside-applied (server dry run)
      serviceaccount/a52 serverside-applied (server dry run)
      serviceaccount/a53 serverside-applied (server dry run)
      serviceaccount/a54 serverside-applied (server dry run)
      serviceaccount/a55 serverside-applied (server dry run)
      serviceaccount/a56 serverside-applied (server dry run)
      serviceaccount/a57 serverside-applied (server dry run)
      serviceaccount/a58 serverside-applied (server dry run)
      serviceaccount/a59 serverside-applied (server dry run)
      serviceaccount/a60 serverside-applied (server dry run)
      serviceaccount/a61 serverside-applied (server dry run)
      serviceaccount/a62 serverside-applied (server dry run)
      serviceaccount/a63 serverside-applied (server dry run)
      serviceaccount/a64 serverside-applied (server dry run)
      serviceaccount/a65 serverside-applied (server dry run)
      serviceaccount/a66 serverside-applied (server dry run)
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}

format: 2
scenario: shared-lists
description: In a scan, a small stack takes its live objects from a list only if its diff confirms the list. Stacks are previewed in the order of their ids. The fifth fetches a list, and after that each stack has earned another.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:9a6cf16abce222b2339570f2d666042528e05bf20ed71babe49d911ff8c193a5
scenario_digest: sha256:e8d8ee32e624dd6236b05b1eb78661dc
steps:
- preview: preview
  files:
    a-only-a-namespace.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: new}}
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
    b-job-deletes-itself.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
    c-in-sync.yaml: |
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}
    d-names-its-namespace.yaml: |
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, namespace: shop, labels: {a: b}}}
    e-refused.yaml: |
      {apiVersion: v1, kind: LimitRange, metadata: {name: refused, labels: {a: not valid}}}
    f-in-sync.yaml: |
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}
    g-written.yaml: |
      {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: written, labels: {a: new}}}
    h-deleted.yaml: |
      {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deleted, labels: {a: b}}}
    i-being-deleted.yaml: |
      {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: held, finalizers: [example.com/hold]}, addressType: IPv4}
    j-list-denied.yaml: |
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, labels: {a: b}}}
    l-eight-with-unknown-kind.yaml: |
      apiVersion: v1
      kind: ServiceAccountList
      items: [{apiVersion: example.com/v1, kind: Gear, metadata: {name: a}}, metadata: {name: b}, metadata: {name: c}, metadata: {name: d}, metadata: {name: e}, metadata: {name: f}, metadata: {name: g}, metadata: {name: h}]
    m-eight-unreadable.yaml: |
      apiVersion: v1
      kind: ServiceAccountList
      items: [{apiVersion: v1, kind: Secret, metadata: {name: a}}, metadata: {name: b}, metadata: {name: c}, metadata: {name: d}, metadata: {name: e}, metadata: {name: f}, metadata: {name: g}, metadata: {name: h}]
    n-key-of-first-namespace.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: a, namespace: ignored}
      provisioner: example.com/none
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: small, namespace: shop, labels: {a: b}}}
    sluiceway.yaml: |
      stacks:
      - path: a-only-a-namespace.yaml
        tool: kubectl
        options:
          namespace: shop
        autoDeploy:
        - op: create
          type: '*'
      - path: b-job-deletes-itself.yaml
        tool: kubectl
        options:
          namespace: shop
        autoDeploy:
        - op: create
          type: '*'
      - path: c-in-sync.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: d-names-its-namespace.yaml
        tool: kubectl
      - path: e-refused.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: f-in-sync.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: g-written.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: h-deleted.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: i-being-deleted.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: j-list-denied.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: k-empty.yaml
        tool: kubectl
        options:
          allowEmpty: true
        autoDeploy:
        - op: update
      - path: l-eight-with-unknown-kind.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: m-eight-unreadable.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: n-key-of-first-namespace.yaml
        tool: kubectl
        options:
          concurrency: 2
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ServiceAccount.shop.new <tmp>/MERGED-2/v1.ServiceAccount.shop.new
      --- <tmp>/LIVE-1/v1.ServiceAccount.shop.new
      +++ <tmp>/MERGED-2/v1.ServiceAccount.shop.new
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: new
      +  namespace: shop
      +  uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-0>",
                      "labels": {
                          "a": "b",
                          "kubernetes.io/metadata.name": "shop"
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
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:kubernetes.io/metadata.name": {}
                                      }
                                  }
                              },
                              "manager": "unknown",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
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
      diff -N -U1000000 <tmp>/LIVE-3/batch.v1.Job.shop.a <tmp>/MERGED-4/batch.v1.Job.shop.a
      --- <tmp>/LIVE-3/batch.v1.Job.shop.a
      +++ <tmp>/MERGED-4/batch.v1.Job.shop.a
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-4>
      +    batch.kubernetes.io/job-name: a
      +    controller-uid: <uid-4>
      +    job-name: a
      +  name: a
      +  namespace: shop
      +  uid: <uid-4>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-4>
      +  suspend: false
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-4>
      +        batch.kubernetes.io/job-name: a
      +        controller-uid: <uid-4>
      +        job-name: a
      +    spec:
      +      containers:
      +      - image: a
      +        imagePullPolicy: Always
      +        name: a
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 0
      +status: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "small",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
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
    stdout: *get
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      The LimitRange "refused" is invalid: metadata.labels: Invalid value: "not valid": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')
  - run: kubectl get LimitRange.v1. --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "refused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "limits": null
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "LimitRange",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "refused",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "limits": null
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "LimitRange",
          "metadata": {
              "creationTimestamp": "<time-step-2>",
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
                      "time": "<time-step-2>"
                  }
              ],
              "name": "refused",
              "namespace": "shop",
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-6>"
          },
          "spec": {
              "limits": null
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.Role.shop.written <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.Role.shop.written
      --- <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.Role.shop.written
      +++ <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.Role.shop.written
      @@ -1,11 +1,11 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-2>"
         labels:
      -    a: old
      +    a: new
         name: written
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-7>
       rules: null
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
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "a": "old",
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
                              "time": "<time-step-2>"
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
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "written",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "rules": null
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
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
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "a": "old",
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
                              "time": "<time-step-2>"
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
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "written",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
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
      diff -N -U1000000 <tmp>/LIVE-7/rbac.authorization.k8s.io.v1.Role.shop.written <tmp>/MERGED-8/rbac.authorization.k8s.io.v1.Role.shop.written
      --- <tmp>/LIVE-7/rbac.authorization.k8s.io.v1.Role.shop.written
      +++ <tmp>/MERGED-8/rbac.authorization.k8s.io.v1.Role.shop.written
      @@ -1,12 +1,12 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-2>"
         labels:
      -    a: old
      +    a: new
           by: hand
         name: written
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-7>
       rules: null
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get NetworkPolicy.v1.networking.k8s.io --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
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
      diff -N -U1000000 <tmp>/LIVE-9/networking.k8s.io.v1.NetworkPolicy.shop.deleted <tmp>/MERGED-10/networking.k8s.io.v1.NetworkPolicy.shop.deleted
      --- <tmp>/LIVE-9/networking.k8s.io.v1.NetworkPolicy.shop.deleted
      +++ <tmp>/MERGED-10/networking.k8s.io.v1.NetworkPolicy.shop.deleted
      @@ -0,0 +1,14 @@
      +apiVersion: networking.k8s.io/v1
      +kind: NetworkPolicy
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  generation: 1
      +  labels:
      +    a: b
      +  name: deleted
      +  namespace: shop
      +  uid: <uid-8>
      +spec:
      +  podSelector: {}
      +  policyTypes:
      +  - Ingress
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    stderr: |
      Warning: Detected changes to resource held which is currently being deleted.
  - run: kubectl get EndpointSlice.v1.discovery.k8s.io --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "addressType": "IPv4",
                  "apiVersion": "discovery.k8s.io/v1",
                  "endpoints": null,
                  "kind": "EndpointSlice",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-3>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "discovery.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:addressType": {},
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-9>"
                  },
                  "ports": null
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "addressType": "IPv4",
                  "apiVersion": "discovery.k8s.io/v1",
                  "endpoints": null,
                  "kind": "EndpointSlice",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-3>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "discovery.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:addressType": {},
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "held",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-9>"
                  },
                  "ports": null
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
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
  - run: kubectl get ServiceAccount.v1. --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Forbidden): serviceaccounts is forbidden: User "ann" cannot list resource "serviceaccounts" in API group "" in the namespace "shop"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      error: resource mapping not found for name: "a" namespace: "" from "<tmp>/parts/00.yaml": no matches for kind "Gear" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: &get-3 |
      error: resource mapping not found for name: "a" namespace: "" from "<set>": no matches for kind "Gear" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *get-3
  - run: kubectl diff --server-side --namespace=shop --concurrency=8 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      Error from server (Forbidden): secrets "a" is forbidden: User "ann" cannot get resource "secrets" in API group "" in the namespace "shop"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get-2
    stderr: *diff-2
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-2
  - run: kubectl diff --server-side --concurrency=2 -f <tmp>/parts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/storage.k8s.io.v1.StorageClass..a <tmp>/MERGED-12/storage.k8s.io.v1.StorageClass..a
      --- <tmp>/LIVE-11/storage.k8s.io.v1.StorageClass..a
      +++ <tmp>/MERGED-12/storage.k8s.io.v1.StorageClass..a
      @@ -0,0 +1,9 @@
      +apiVersion: storage.k8s.io/v1
      +kind: StorageClass
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: a
      +  uid: <uid-10>
      +provisioner: example.com/none
      +reclaimPolicy: Delete
      +volumeBindingMode: Immediate
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get

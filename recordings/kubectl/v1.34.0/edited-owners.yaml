format: 2
scenario: edited-owners
description: Rare managed fields, most of them written by hand with `kubectl replace`. Each object is a case, and its name says which. The stack's field manager is shop.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:c9d6b94f62ceb01005011d5eecb3da7e2b159b1c50dee9e9e05c6436a78ce3a1
scenario_digest: sha256:0bd6b385fc39f038314d20de6160a44c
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
    clashes.yaml: |
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: clash, labels: {changed: new, empty: ''}, annotations: null}
      template:
        spec:
          hostNetwork: false
          hostname: null
          nodeSelector: {a: b}
          tolerations: [{key: a, operator: Exists}]
          containers:
            - name: a
              image: 'a:1'
              imagePullPolicy: ''
              args: [new]
              command: ['']
              resources: {limits: {cpu: 1000m, memory: 2Gi, ephemeral-storage: 1024}}
              env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
    client-side.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled-by-hand}, data: {a: b}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: annotation-is-no-json}}
      - {apiVersion: v1, kind: PodTemplate, metadata: {name: map-shared}, template: {spec: {containers: [{name: a, image: a}]}}}
    ignores.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PodTemplate, metadata: {name: ignored-by-name}, template: {spec: {containers: [{name: web, image: a}, {name: second, image: a}]}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: copies-ignored-field}, data: {a: b, ignored: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {ignored: is-set-once}}
    owners.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-before-the-stack}, data: &new {own: a, a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-in-the-same-second}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: helm-without-time}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stack-without-time}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: client-side-before-the-stack}, data: *new}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-before-first-apply}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: declares-nothing}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: creator-owns-only-the-map}, data: {a: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: script-adds-to-empty-map}, data: {}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-with-another-stack}, data: {own: a}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd-release-namespace}, data: {a: new}}
      - {apiVersion: v1, kind: Secret, metadata: {name: untracked}}
      - {apiVersion: v1, kind: Secret, metadata: {name: shares-only-a-label, labels: {a: b}}}
      - {apiVersion: v1, kind: Service, metadata: {name: applied-default}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: owned-by-index}, spec: {clusterIP: None, ports: [{name: new, port: 80}]}}
      - {apiVersion: v1, kind: LimitRange, metadata: {name: item-changes}, spec: {limits: [{type: Container, max: {ephemeral-storage: 3}}]}}
    sluiceway.yaml: |
      stacks:
      - path: owners.yaml
        tool: kubectl
        options:
          namespace: shop
          fieldManager: shop
      - path: ignores.yaml
        tool: kubectl
        options:
          namespace: shop
          ignoreDifferences:
          - kind: PodTemplate
            paths:
            - template.spec.containers[web].env[IGNORED]
            - template.spec.containers[second].workingDir
            - template.spec.containers[w*].args
            - status
          - kind: ConfigMap
            paths:
            - data.ignored
      - path: client-side.yaml
        tool: kubectl
        options:
          namespace: shop
          fieldManager: shop
      - path: clashes.yaml
        tool: kubectl
        options:
          namespace: shop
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      The PodTemplate "clash" is invalid: template.spec.containers[0].env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-9>",
                      "generation": 2,
                      "labels": {
                          "by-hand": "stays",
                          "changed": "old"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:changed": {}
                                      }
                                  },
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"A\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {},
                                                  "f:resources": {
                                                      "f:limits": {
                                                          "f:cpu": {},
                                                          "f:ephemeral-storage": {},
                                                          "f:memory": {}
                                                      }
                                                  }
                                              }
                                          },
                                          "f:nodeSelector": {},
                                          "f:tolerations": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:by-hand": {}
                                      }
                                  },
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  "f:env": {
                                                      "k:{\"name\":\"A\"}": {
                                                          "f:value": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "clash",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "old",
                                      "removed"
                                  ],
                                  "env": [
                                      {
                                          "name": "A",
                                          "value": "a"
                                      }
                                  ],
                                  "image": "a:1",
                                  "imagePullPolicy": "IfNotPresent",
                                  "name": "a",
                                  "resources": {
                                      "limits": {
                                          "cpu": "1",
                                          "ephemeral-storage": "1Ki",
                                          "memory": "1Gi"
                                      }
                                  },
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "nodeSelector": {
                              "a": "b",
                              "removed": "c"
                          },
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30,
                          "tolerations": [
                              {
                                  "effect": "NoSchedule",
                                  "key": "a",
                                  "operator": "Exists"
                              },
                              {
                                  "key": "removed",
                                  "operator": "Exists"
                              }
                          ]
                      }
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
                      "uid": "<uid-2>"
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
          "kind": "PodTemplate",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "generation": 2,
              "labels": {
                  "by-hand": "stays",
                  "changed": "old"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:changed": {}
                              }
                          },
                          "f:template": {
                              "f:spec": {
                                  "f:containers": {
                                      "k:{\"name\":\"a\"}": {
                                          ".": {},
                                          "f:args": {},
                                          "f:env": {
                                              "k:{\"name\":\"A\"}": {
                                                  ".": {},
                                                  "f:name": {}
                                              }
                                          },
                                          "f:image": {},
                                          "f:name": {},
                                          "f:resources": {
                                              "f:limits": {
                                                  "f:cpu": {},
                                                  "f:ephemeral-storage": {},
                                                  "f:memory": {}
                                              }
                                          }
                                      }
                                  },
                                  "f:nodeSelector": {},
                                  "f:tolerations": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-9>"
                  },
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:by-hand": {}
                              }
                          },
                          "f:template": {
                              "f:spec": {
                                  "f:containers": {
                                      "k:{\"name\":\"a\"}": {
                                          "f:env": {
                                              "k:{\"name\":\"A\"}": {
                                                  "f:value": {}
                                              }
                                          }
                                      }
                                  }
                              }
                          }
                      },
                      "manager": "kubectl-patch",
                      "operation": "Update",
                      "time": "<time-step-10>"
                  }
              ],
              "name": "clash",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          },
          "template": {
              "metadata": {},
              "spec": {
                  "containers": [
                      {
                          "args": [
                              "old",
                              "removed"
                          ],
                          "env": [
                              {
                                  "name": "A",
                                  "value": "a"
                              }
                          ],
                          "image": "a:1",
                          "imagePullPolicy": "IfNotPresent",
                          "name": "a",
                          "resources": {
                              "limits": {
                                  "cpu": "1",
                                  "ephemeral-storage": "1Ki",
                                  "memory": "1Gi"
                              }
                          },
                          "terminationMessagePath": "/dev/termination-log",
                          "terminationMessagePolicy": "File"
                      }
                  ],
                  "dnsPolicy": "ClusterFirst",
                  "nodeSelector": {
                      "a": "b",
                      "removed": "c"
                  },
                  "restartPolicy": "Always",
                  "schedulerName": "default-scheduler",
                  "securityContext": {},
                  "terminationGracePeriodSeconds": 30,
                  "tolerations": [
                      {
                          "effect": "NoSchedule",
                          "key": "a",
                          "operator": "Exists"
                      },
                      {
                          "key": "removed",
                          "operator": "Exists"
                      }
                  ]
              }
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "PodTemplate",
          "metadata": {
              "creationTimestamp": "<time-step-18>",
              "generation": 1,
              "labels": {
                  "changed": "new",
                  "empty": ""
              },
              "name": "sluiceway-probe-0",
              "namespace": "shop",
              "uid": "<uid-3>"
          },
          "template": {
              "metadata": {},
              "spec": {
                  "containers": [
                      {
                          "args": [
                              "new"
                          ],
                          "command": [
                              ""
                          ],
                          "env": [
                              {
                                  "name": "A",
                                  "valueFrom": {
                                      "fieldRef": {
                                          "apiVersion": "v1",
                                          "fieldPath": "metadata.name"
                                      }
                                  }
                              }
                          ],
                          "image": "a:1",
                          "imagePullPolicy": "IfNotPresent",
                          "name": "a",
                          "resources": {
                              "limits": {
                                  "cpu": "1",
                                  "ephemeral-storage": "1024",
                                  "memory": "2Gi"
                              }
                          },
                          "terminationMessagePath": "/dev/termination-log",
                          "terminationMessagePolicy": "File"
                      }
                  ],
                  "dnsPolicy": "ClusterFirst",
                  "nodeSelector": {
                      "a": "b"
                  },
                  "restartPolicy": "Always",
                  "schedulerName": "default-scheduler",
                  "securityContext": {},
                  "terminationGracePeriodSeconds": 30,
                  "tolerations": [
                      {
                          "key": "a",
                          "operator": "Exists"
                      }
                  ]
              }
          }
      }
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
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
              "namespace": "default",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-4>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop --field-manager=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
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
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"labels\":{\"dropped\":\"a\",\"shared\":\"a\"},\"name\":\"labelled-by-hand\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "by-hand": "stays",
                          "dropped": "a",
                          "shared": "a"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:shared": {}
                                      }
                                  },
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  "f:resources": {
                                                      "f:limits": {
                                                          "f:memory": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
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
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      },
                                      "f:labels": {
                                          ".": {},
                                          "f:dropped": {},
                                          "f:shared": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:by-hand": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-label",
                              "operation": "Update",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "labelled-by-hand",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "automountServiceAccountToken": false,
                  "kind": "ServiceAccount",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:automountServiceAccountToken": {},
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "annotation-is-no-json",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"kind\":\"PodTemplate\",\"metadata\":{\"annotations\":{},\"name\":\"map-shared\",\"namespace\":\"shop\"},\"template\":{\"spec\":{\"containers\":[{\"image\":\"a\",\"name\":\"a\",\"resources\":{\"limits\":{\"cpu\":1,\"memory\":\"1Gi\"}},\"securityContext\":{\"runAsUser\":1}}],\"securityContext\":{\"runAsUser\":1}}}}\n"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:shared": {}
                                      }
                                  },
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  "f:resources": {
                                                      "f:limits": {
                                                          "f:memory": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:image": {},
                                                  "f:imagePullPolicy": {},
                                                  "f:name": {},
                                                  "f:resources": {
                                                      ".": {},
                                                      "f:limits": {
                                                          ".": {},
                                                          "f:cpu": {},
                                                          "f:memory": {}
                                                      }
                                                  },
                                                  "f:securityContext": {
                                                      ".": {},
                                                      "f:runAsUser": {}
                                                  },
                                                  "f:terminationMessagePath": {},
                                                  "f:terminationMessagePolicy": {}
                                              }
                                          },
                                          "f:dnsPolicy": {},
                                          "f:restartPolicy": {},
                                          "f:schedulerName": {},
                                          "f:securityContext": {
                                              ".": {},
                                              "f:runAsUser": {}
                                          },
                                          "f:terminationGracePeriodSeconds": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "map-shared",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {
                                      "limits": {
                                          "cpu": "1",
                                          "memory": "1Gi"
                                      }
                                  },
                                  "securityContext": {
                                      "runAsUser": 1
                                  },
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {
                              "runAsUser": 1
                          },
                          "terminationGracePeriodSeconds": 30
                      }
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
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --field-manager=shop --output=json -f <tmp>/probe.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "kind": "List",
          "apiVersion": "v1",
          "metadata": {},
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "ServiceAccount",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "name": "sluiceway-probe-0",
                      "namespace": "shop",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "generation": 1,
                      "name": "sluiceway-probe-1",
                      "namespace": "shop",
                      "uid": "<uid-9>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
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
              }
          ]
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"second\"}": {
                                                  ".": {},
                                                  "f:image": {},
                                                  "f:imagePullPolicy": {},
                                                  "f:name": {},
                                                  "f:resources": {},
                                                  "f:terminationMessagePath": {},
                                                  "f:terminationMessagePolicy": {},
                                                  "f:workingDir": {}
                                              },
                                              "k:{\"name\":\"web\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:env": {
                                                      ".": {},
                                                      "k:{\"name\":\"IGNORED\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      },
                                                      "k:{\"name\":\"NAMED\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:imagePullPolicy": {},
                                                  "f:name": {},
                                                  "f:resources": {},
                                                  "f:terminationMessagePath": {},
                                                  "f:terminationMessagePolicy": {},
                                                  "f:workingDir": {}
                                              }
                                          },
                                          "f:dnsPolicy": {},
                                          "f:restartPolicy": {},
                                          "f:schedulerName": {},
                                          "f:securityContext": {},
                                          "f:terminationGracePeriodSeconds": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "ignored-by-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-10>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "a"
                                  ],
                                  "env": [
                                      {
                                          "name": "NAMED"
                                      },
                                      {
                                          "name": "IGNORED"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "web",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File",
                                  "workingDir": "/named"
                              },
                              {
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "second",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File",
                                  "workingDir": "/ignored"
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
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "ignored": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\",\"ignored\":\"old\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"copies-ignored-field\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:ignored": {}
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "copies-ignored-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-11>"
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
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.copies-ignored-field <tmp>/MERGED-2/v1.ConfigMap.shop.copies-ignored-field
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.copies-ignored-field
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.copies-ignored-field
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
         a: b
         ignored: old
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"a":"b","ignored":"old"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"copies-ignored-field","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"a":"b","ignored":"old"},"kind":"ConfigMap","metadata":{"name":"copies-ignored-field","namespace":"shop"}}
         creationTimestamp: "<time-step-7>"
         name: copies-ignored-field
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-11>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.new <tmp>/MERGED-2/v1.ConfigMap.shop.new
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.new
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.new
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  ignored: is-set-once
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: new
      +  namespace: shop
      +  uid: <uid-12>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"second\"}": {
                                                  ".": {},
                                                  "f:image": {},
                                                  "f:imagePullPolicy": {},
                                                  "f:name": {},
                                                  "f:resources": {},
                                                  "f:terminationMessagePath": {},
                                                  "f:terminationMessagePolicy": {},
                                                  "f:workingDir": {}
                                              },
                                              "k:{\"name\":\"web\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:env": {
                                                      ".": {},
                                                      "k:{\"name\":\"IGNORED\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      },
                                                      "k:{\"name\":\"NAMED\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:imagePullPolicy": {},
                                                  "f:name": {},
                                                  "f:resources": {},
                                                  "f:terminationMessagePath": {},
                                                  "f:terminationMessagePolicy": {},
                                                  "f:workingDir": {}
                                              }
                                          },
                                          "f:dnsPolicy": {},
                                          "f:restartPolicy": {},
                                          "f:schedulerName": {},
                                          "f:securityContext": {},
                                          "f:terminationGracePeriodSeconds": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-create",
                              "operation": "Update",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "ignored-by-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-10>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "a"
                                  ],
                                  "env": [
                                      {
                                          "name": "NAMED"
                                      },
                                      {
                                          "name": "IGNORED"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "web",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File",
                                  "workingDir": "/named"
                              },
                              {
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "second",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File",
                                  "workingDir": "/ignored"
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
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "ignored": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"a\":\"b\",\"ignored\":\"old\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"copies-ignored-field\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:ignored": {}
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "copies-ignored-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-11>"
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
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --field-manager=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      W diff.go:723] Object (/v1, Kind=ConfigMap: helm-before-the-stack) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "helm" using v1: .data.a
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "helm-before-the-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-02T00:00:00Z"
                          }
                      ],
                      "name": "helm-in-the-same-second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update"
                          }
                      ],
                      "name": "helm-without-time",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "stack-without-time",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "client-side-before-the-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "before-first-apply",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "only-before-first-apply",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "before-first-apply",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "declares-nothing",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {}
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "creator-owns-only-the-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "script",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "script-adds-to-empty-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          }
                      ],
                      "name": "shared-with-another-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "web",
                          "meta.helm.sh/release-namespace": "a b"
                      },
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "odd-release-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-23>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "name": "untracked",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-24>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "shares-only-a-label",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-25>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:sessionAffinity": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Apply",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "applied-default",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "selector": {
                          "a": "b"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ports": {
                                          "i:0": {
                                              "f:name": {}
                                          },
                                          "i:1": {
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-edit",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "owned-by-index",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "old",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "selector": {
                          "a": "b"
                      },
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
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          }
                      ],
                      "name": "item-changes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "default": {
                                  "ephemeral-storage": "2"
                              },
                              "defaultRequest": {
                                  "ephemeral-storage": "2"
                              },
                              "max": {
                                  "ephemeral-storage": "2"
                              },
                              "type": "Container"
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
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
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.client-side-before-the-stack <tmp>/MERGED-4/v1.ConfigMap.shop.client-side-before-the-stack
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.client-side-before-the-stack
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.client-side-before-the-stack
      @@ -1,31 +1,30 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-18>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      -      f:data:
      -        f:a: {}
             f:metadata:
               f:annotations:
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: client-side-before-the-stack
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-17>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.creator-owns-only-the-map <tmp>/MERGED-4/v1.ConfigMap.shop.creator-owns-only-the-map
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.creator-owns-only-the-map
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.creator-owns-only-the-map
      @@ -1,18 +1,26 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:data:
      +        f:a: {}
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-18>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:data: {}
           manager: helm
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: creator-owns-only-the-map
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-20>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.helm-before-the-stack <tmp>/MERGED-4/v1.ConfigMap.shop.helm-before-the-stack
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.helm-before-the-stack
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.helm-before-the-stack
      @@ -1,28 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      -    time: "2020-01-01T00:00:00Z"
      +    time: "<time-step-18>"
         name: helm-before-the-stack
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-13>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.helm-in-the-same-second <tmp>/MERGED-4/v1.ConfigMap.shop.helm-in-the-same-second
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.helm-in-the-same-second
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.helm-in-the-same-second
      @@ -1,28 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-18>"
         name: helm-in-the-same-second
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-14>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.helm-without-time <tmp>/MERGED-4/v1.ConfigMap.shop.helm-without-time
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.helm-without-time
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.helm-without-time
      @@ -1,27 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      +    time: "<time-step-18>"
         name: helm-without-time
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-15>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.odd-release-namespace <tmp>/MERGED-4/v1.ConfigMap.shop.odd-release-namespace
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.odd-release-namespace
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.odd-release-namespace
      @@ -1,23 +1,29 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: web
           meta.helm.sh/release-namespace: a b
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-18>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
           manager: helm
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: odd-release-namespace
         namespace: shop
         resourceVersion: "<resource-version-19>"
         uid: <uid-23>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.only-before-first-apply <tmp>/MERGED-4/v1.ConfigMap.shop.only-before-first-apply
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.only-before-first-apply
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.only-before-first-apply
      @@ -1,19 +1,19 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: before-first-apply
      -    operation: Update
      -    time: "2020-01-01T00:00:00Z"
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-18>"
         name: only-before-first-apply
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-18>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.script-adds-to-empty-map <tmp>/MERGED-4/v1.ConfigMap.shop.script-adds-to-empty-map
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.script-adds-to-empty-map
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.script-adds-to-empty-map
      @@ -1,20 +1,26 @@
       apiVersion: v1
       data:
         a: old
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:data: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:data:
               .: {}
               f:a: {}
           manager: script
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: script-adds-to-empty-map
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-21>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.shared-with-another-stack <tmp>/MERGED-4/v1.ConfigMap.shop.shared-with-another-stack
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.shared-with-another-stack
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.shared-with-another-stack
      @@ -1,19 +1,26 @@
       apiVersion: v1
       data:
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:own: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:own: {}
           manager: kubectl
           operation: Apply
           time: "2020-01-02T00:00:00Z"
         name: shared-with-another-stack
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-22>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.stack-without-time <tmp>/MERGED-4/v1.ConfigMap.shop.stack-without-time
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.stack-without-time
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.stack-without-time
      @@ -1,27 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      -    time: "2020-01-01T00:00:00Z"
      +    time: "<time-step-18>"
         name: stack-without-time
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-16>
      diff -N -U1000000 <tmp>/LIVE-3/v1.LimitRange.shop.item-changes <tmp>/MERGED-4/v1.LimitRange.shop.item-changes
      --- <tmp>/LIVE-3/v1.LimitRange.shop.item-changes
      +++ <tmp>/MERGED-4/v1.LimitRange.shop.item-changes
      @@ -1,26 +1,26 @@
       apiVersion: v1
       kind: LimitRange
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:limits: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-18>"
         name: item-changes
         namespace: shop
         resourceVersion: "<resource-version-24>"
         uid: <uid-28>
       spec:
         limits:
         - default:
      -      ephemeral-storage: "2"
      +      ephemeral-storage: "3"
           defaultRequest:
      -      ephemeral-storage: "2"
      +      ephemeral-storage: "3"
           max:
      -      ephemeral-storage: "2"
      +      ephemeral-storage: "3"
           type: Container
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.shares-only-a-label <tmp>/MERGED-4/v1.Secret.shop.shares-only-a-label
      --- <tmp>/LIVE-3/v1.Secret.shop.shares-only-a-label
      +++ <tmp>/MERGED-4/v1.Secret.shop.shares-only-a-label
      @@ -1,21 +1,29 @@
       apiVersion: v1
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-5>"
         labels:
           a: b
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:metadata:
               f:labels:
                 f:a: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:labels:
      +          f:a: {}
           manager: helm
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: shares-only-a-label
         namespace: shop
         resourceVersion: "<resource-version-21>"
         uid: <uid-25>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.untracked <tmp>/MERGED-4/v1.Secret.shop.untracked
      --- <tmp>/LIVE-3/v1.Secret.shop.untracked
      +++ <tmp>/MERGED-4/v1.Secret.shop.untracked
      @@ -1,9 +1,17 @@
       apiVersion: v1
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-5>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:type: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-18>"
         name: untracked
         namespace: shop
         resourceVersion: "<resource-version-20>"
         uid: <uid-24>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-3/v1.Service.shop.applied-default <tmp>/MERGED-4/v1.Service.shop.applied-default
      --- <tmp>/LIVE-3/v1.Service.shop.applied-default
      +++ <tmp>/MERGED-4/v1.Service.shop.applied-default
      @@ -1,32 +1,39 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:clusterIP: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:clusterIP: {}
               f:sessionAffinity: {}
           manager: helm
           operation: Apply
           time: "2020-01-01T00:00:00Z"
         name: applied-default
         namespace: shop
         resourceVersion: "<resource-version-22>"
         uid: <uid-26>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         selector:
           a: b
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-3/v1.Service.shop.owned-by-index <tmp>/MERGED-4/v1.Service.shop.owned-by-index
      --- <tmp>/LIVE-3/v1.Service.shop.owned-by-index
      +++ <tmp>/MERGED-4/v1.Service.shop.owned-by-index
      @@ -1,48 +1,53 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:clusterIP: {}
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:name: {}
      +            f:port: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-18>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:ports:
                 i:0:
                   f:name: {}
                 i:1:
                   f:name: {}
           manager: kubectl-edit
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: owned-by-index
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-27>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
      -  - name: old
      +  - name: new
           port: 80
           protocol: TCP
           targetPort: 80
         selector:
           a: b
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
- deploy: deploy
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop --field-manager=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --field-manager=shop --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.client-side-before-the-stack <tmp>/MERGED-6/v1.ConfigMap.shop.client-side-before-the-stack
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.client-side-before-the-stack
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.client-side-before-the-stack
      @@ -1,31 +1,30 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-19>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      -      f:data:
      -        f:a: {}
             f:metadata:
               f:annotations:
                 f:kubectl.kubernetes.io/last-applied-configuration: {}
           manager: kubectl-client-side-apply
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: client-side-before-the-stack
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-17>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.creator-owns-only-the-map <tmp>/MERGED-6/v1.ConfigMap.shop.creator-owns-only-the-map
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.creator-owns-only-the-map
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.creator-owns-only-the-map
      @@ -1,18 +1,26 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:data:
      +        f:a: {}
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-19>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:data: {}
           manager: helm
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: creator-owns-only-the-map
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-20>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.helm-before-the-stack <tmp>/MERGED-6/v1.ConfigMap.shop.helm-before-the-stack
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.helm-before-the-stack
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.helm-before-the-stack
      @@ -1,28 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      -    time: "2020-01-01T00:00:00Z"
      +    time: "<time-step-19>"
         name: helm-before-the-stack
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-13>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.helm-in-the-same-second <tmp>/MERGED-6/v1.ConfigMap.shop.helm-in-the-same-second
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.helm-in-the-same-second
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.helm-in-the-same-second
      @@ -1,28 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-19>"
         name: helm-in-the-same-second
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-14>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.helm-without-time <tmp>/MERGED-6/v1.ConfigMap.shop.helm-without-time
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.helm-without-time
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.helm-without-time
      @@ -1,27 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      +    time: "<time-step-19>"
         name: helm-without-time
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-15>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.odd-release-namespace <tmp>/MERGED-6/v1.ConfigMap.shop.odd-release-namespace
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.odd-release-namespace
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.odd-release-namespace
      @@ -1,23 +1,29 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         annotations:
           meta.helm.sh/release-name: web
           meta.helm.sh/release-namespace: a b
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      -        .: {}
               f:a: {}
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-19>"
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data: {}
           manager: helm
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: odd-release-namespace
         namespace: shop
         resourceVersion: "<resource-version-19>"
         uid: <uid-23>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.only-before-first-apply <tmp>/MERGED-6/v1.ConfigMap.shop.only-before-first-apply
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.only-before-first-apply
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.only-before-first-apply
      @@ -1,19 +1,19 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:a: {}
      -    manager: before-first-apply
      -    operation: Update
      -    time: "2020-01-01T00:00:00Z"
      +    manager: shop
      +    operation: Apply
      +    time: "<time-step-19>"
         name: only-before-first-apply
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-18>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.script-adds-to-empty-map <tmp>/MERGED-6/v1.ConfigMap.shop.script-adds-to-empty-map
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.script-adds-to-empty-map
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.script-adds-to-empty-map
      @@ -1,20 +1,26 @@
       apiVersion: v1
       data:
         a: old
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
      +      f:data: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
             f:data:
               .: {}
               f:a: {}
           manager: script
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: script-adds-to-empty-map
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-21>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.shared-with-another-stack <tmp>/MERGED-6/v1.ConfigMap.shop.shared-with-another-stack
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.shared-with-another-stack
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.shared-with-another-stack
      @@ -1,19 +1,26 @@
       apiVersion: v1
       data:
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:own: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:own: {}
           manager: kubectl
           operation: Apply
           time: "2020-01-02T00:00:00Z"
         name: shared-with-another-stack
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-22>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.stack-without-time <tmp>/MERGED-6/v1.ConfigMap.shop.stack-without-time
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.stack-without-time
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.stack-without-time
      @@ -1,27 +1,21 @@
       apiVersion: v1
       data:
      -  a: old
      +  a: new
         own: a
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
      +        f:a: {}
               f:own: {}
           manager: shop
           operation: Apply
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:data:
      -        f:a: {}
      -    manager: helm
      -    operation: Update
      -    time: "2020-01-01T00:00:00Z"
      +    time: "<time-step-19>"
         name: stack-without-time
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-16>
      diff -N -U1000000 <tmp>/LIVE-5/v1.LimitRange.shop.item-changes <tmp>/MERGED-6/v1.LimitRange.shop.item-changes
      --- <tmp>/LIVE-5/v1.LimitRange.shop.item-changes
      +++ <tmp>/MERGED-6/v1.LimitRange.shop.item-changes
      @@ -1,26 +1,26 @@
       apiVersion: v1
       kind: LimitRange
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:limits: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-19>"
         name: item-changes
         namespace: shop
         resourceVersion: "<resource-version-24>"
         uid: <uid-28>
       spec:
         limits:
         - default:
      -      ephemeral-storage: "2"
      +      ephemeral-storage: "3"
           defaultRequest:
      -      ephemeral-storage: "2"
      +      ephemeral-storage: "3"
           max:
      -      ephemeral-storage: "2"
      +      ephemeral-storage: "3"
           type: Container
      diff -N -U1000000 <tmp>/LIVE-5/v1.Secret.shop.shares-only-a-label <tmp>/MERGED-6/v1.Secret.shop.shares-only-a-label
      --- <tmp>/LIVE-5/v1.Secret.shop.shares-only-a-label
      +++ <tmp>/MERGED-6/v1.Secret.shop.shares-only-a-label
      @@ -1,21 +1,29 @@
       apiVersion: v1
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-5>"
         labels:
           a: b
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:metadata:
               f:labels:
                 f:a: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:labels:
      +          f:a: {}
           manager: helm
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: shares-only-a-label
         namespace: shop
         resourceVersion: "<resource-version-21>"
         uid: <uid-25>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-5/v1.Secret.shop.untracked <tmp>/MERGED-6/v1.Secret.shop.untracked
      --- <tmp>/LIVE-5/v1.Secret.shop.untracked
      +++ <tmp>/MERGED-6/v1.Secret.shop.untracked
      @@ -1,9 +1,17 @@
       apiVersion: v1
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-5>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:type: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-19>"
         name: untracked
         namespace: shop
         resourceVersion: "<resource-version-20>"
         uid: <uid-24>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-5/v1.Service.shop.applied-default <tmp>/MERGED-6/v1.Service.shop.applied-default
      --- <tmp>/LIVE-5/v1.Service.shop.applied-default
      +++ <tmp>/MERGED-6/v1.Service.shop.applied-default
      @@ -1,32 +1,39 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:clusterIP: {}
      +    manager: shop
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:spec:
      +        f:clusterIP: {}
               f:sessionAffinity: {}
           manager: helm
           operation: Apply
           time: "2020-01-01T00:00:00Z"
         name: applied-default
         namespace: shop
         resourceVersion: "<resource-version-22>"
         uid: <uid-26>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         selector:
           a: b
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-5/v1.Service.shop.owned-by-index <tmp>/MERGED-6/v1.Service.shop.owned-by-index
      --- <tmp>/LIVE-5/v1.Service.shop.owned-by-index
      +++ <tmp>/MERGED-6/v1.Service.shop.owned-by-index
      @@ -1,48 +1,53 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:clusterIP: {}
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:name: {}
      +            f:port: {}
           manager: shop
           operation: Apply
      -    time: "2020-01-02T00:00:00Z"
      +    time: "<time-step-19>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:spec:
               f:ports:
                 i:0:
                   f:name: {}
                 i:1:
                   f:name: {}
           manager: kubectl-edit
           operation: Update
           time: "2020-01-01T00:00:00Z"
         name: owned-by-index
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-27>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
      -  - name: old
      +  - name: new
           port: 80
           protocol: TCP
           targetPort: 80
         selector:
           a: b
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "helm-before-the-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-02T00:00:00Z"
                          }
                      ],
                      "name": "helm-in-the-same-second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update"
                          }
                      ],
                      "name": "helm-without-time",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "stack-without-time",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "client-side-before-the-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "before-first-apply",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "only-before-first-apply",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "before-first-apply",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "declares-nothing",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {}
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "creator-owns-only-the-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "script",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "script-adds-to-empty-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:own": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          }
                      ],
                      "name": "shared-with-another-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "old"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "web",
                          "meta.helm.sh/release-namespace": "a b"
                      },
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "odd-release-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-23>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "name": "untracked",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-24>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "shares-only-a-label",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-25>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:sessionAffinity": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Apply",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "applied-default",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "selector": {
                          "a": "b"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ports": {
                                          "i:0": {
                                              "f:name": {}
                                          },
                                          "i:1": {
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-edit",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "owned-by-index",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "old",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          }
                      ],
                      "selector": {
                          "a": "b"
                      },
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
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:limits": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "2020-01-02T00:00:00Z"
                          }
                      ],
                      "name": "item-changes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "limits": [
                          {
                              "default": {
                                  "ephemeral-storage": "2"
                              },
                              "defaultRequest": {
                                  "ephemeral-storage": "2"
                              },
                              "max": {
                                  "ephemeral-storage": "2"
                              },
                              "type": "Container"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop --force-conflicts --field-manager=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/helm-before-the-stack serverside-applied
      configmap/helm-in-the-same-second serverside-applied
      configmap/helm-without-time serverside-applied
      configmap/stack-without-time serverside-applied
      configmap/client-side-before-the-stack serverside-applied
      configmap/only-before-first-apply serverside-applied
      configmap/declares-nothing serverside-applied
      configmap/creator-owns-only-the-map serverside-applied
      configmap/script-adds-to-empty-map serverside-applied
      configmap/shared-with-another-stack serverside-applied
      configmap/odd-release-namespace serverside-applied
      secret/untracked serverside-applied
      secret/shares-only-a-label serverside-applied
      service/applied-default serverside-applied
      service/owned-by-index serverside-applied
      limitrange/item-changes serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "helm-before-the-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "helm-in-the-same-second",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "helm-without-time",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-15>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new",
                      "own": "a"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:own": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "stack-without-time",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "only-before-first-apply",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {}
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "creator-owns-only-the-map",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "new"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "web",
                          "meta.helm.sh/release-namespace": "a b"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {}
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "odd-release-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-23>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:type": {}
                              },
                              "manager": "before-first-apply",
                              "operation": "Update",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "untracked",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-24>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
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
                              "manager": "shop",
                              "operation": "Apply"
                          },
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
                              "manager": "helm",
                              "operation": "Update",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "shares-only-a-label",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-25>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {}
                                  }
                              },
                              "manager": "shop",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:sessionAffinity": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Apply",
                              "time": "2020-01-01T00:00:00Z"
                          }
                      ],
                      "name": "applied-default",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "selector": {
                          "a": "b"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/creator-owns-only-the-map patched
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/odd-release-namespace patched
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      secret/shares-only-a-label patched
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      service/applied-default patched

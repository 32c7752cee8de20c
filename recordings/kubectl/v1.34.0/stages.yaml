format: 2
scenario: stages
description: 'Each stack brings what its own objects need: a namespace, an account, a class, a role or a changed definition. Its name says which, or what is wrong. The user ann may bind only roles that exist.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:83ded46df83e145b23c640f0eb44ec7f0ce6ca8c2991cd5b53c8bf6e08ccf853
scenario_digest: sha256:892455d1841bf72431930874a20dc4dc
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
    old-type.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              subresources: {status: {}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: 1}}
    other-account-missing.yaml: |
      ---
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: first}, spec: {serviceAccountName: missing, priorityClassName: urgent, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
    other-namespace-missing.yaml: |
      ---
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: first, namespace: missing}, spec: {priorityClassName: urgent, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: fresh}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, labels: {a: b}}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, labels: {a: b}}}
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1}
      - {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sandbox}, handler: sandbox}
      - {apiVersion: v1, kind: Pod, metadata: {name: account}, spec: {serviceAccountName: runner, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: older-spelling}, spec: {serviceAccount: runner, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: classes}, spec: {priorityClassName: urgent, runtimeClassName: sandbox, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
    same-schema.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              subresources: {status: {}}
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        size: {type: string}
                        unused: {type: string}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: small}, status: {phase: not-applied}}
    sluiceway.yaml: |
      stacks:
      - path: pods.yaml
        tool: kubectl
        options:
          namespace: fresh
          prune: true
      - path: bindings.yaml
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
      - path: unknown-field.yaml
        tool: kubectl
      - path: other-namespace-missing.yaml
        tool: kubectl
      - path: other-account-missing.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: invalid-later.yaml
        tool: kubectl
        options:
          allowEmpty: true
      - path: merged.yaml
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
          ignoreDifferences:
          - kind: Gear
            name: ignored
            paths:
            - spec.a
      - path: old-type.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: stranded.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: new-version.yaml
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
          ignoreDifferences:
          - kind: Pin
            paths:
            - spec.a
      - path: same-schema.yaml
        tool: kubectl
        options:
          namespace: shop
    stranded.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: shop, name: absent}}}}
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v2
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - {apiVersion: example.com/v2, kind: Cog, metadata: {name: new}, spec: {size: large}}
      - {apiVersion: example.com/v2, kind: Cog, metadata: {name: first}, spec: {size: large}}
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
    unknown-field.yaml: |
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: fresh}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: fine, namespace: fresh}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: wrong, namespace: fresh}, date: {a: b}}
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
    stderr: |
      Error from server: failed to create typed patch object (shop/first; example.com/v1, Kind=Cog): .spec.size: expected string, got &value.valueUnstructured{Value:1}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "spec": {
                                              "properties": {
                                                  "size": {
                                                      "type": "string"
                                                  }
                                              },
                                              "type": "object"
                                          },
                                          "status": {
                                              "type": "object",
                                              "x-kubernetes-preserve-unknown-fields": true
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true,
                              "subresources": {
                                  "status": {}
                              }
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Cog",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:size": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "size": "large"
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
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &create |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "name": "kube-root-ca.crt",
              "namespace": "shop"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "apiextensions.k8s.io/v1",
          "kind": "CustomResourceDefinition",
          "metadata": {
              "creationTimestamp": "<time-step-12>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "apiextensions.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:group": {},
                              "f:names": {
                                  "f:kind": {},
                                  "f:plural": {}
                              },
                              "f:scope": {},
                              "f:versions": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-12>"
                  },
                  {
                      "apiVersion": "apiextensions.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:status": {
                              "f:acceptedNames": {
                                  "f:kind": {},
                                  "f:listKind": {},
                                  "f:plural": {},
                                  "f:singular": {}
                              },
                              "f:conditions": {
                                  "k:{\"type\":\"Established\"}": {
                                      ".": {},
                                      "f:lastTransitionTime": {},
                                      "f:message": {},
                                      "f:reason": {},
                                      "f:status": {},
                                      "f:type": {}
                                  },
                                  "k:{\"type\":\"NamesAccepted\"}": {
                                      ".": {},
                                      "f:lastTransitionTime": {},
                                      "f:message": {},
                                      "f:reason": {},
                                      "f:status": {},
                                      "f:type": {}
                                  }
                              }
                          }
                      },
                      "manager": "kube-apiserver",
                      "operation": "Update",
                      "subresource": "status",
                      "time": "<time-step-12>"
                  }
              ],
              "name": "cogs.example.com",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          },
          "spec": {
              "conversion": {
                  "strategy": "None"
              },
              "group": "example.com",
              "names": {
                  "kind": "Cog",
                  "listKind": "CogList",
                  "plural": "cogs",
                  "singular": "cog"
              },
              "scope": "Namespaced",
              "versions": [
                  {
                      "name": "v1",
                      "schema": {
                          "openAPIV3Schema": {
                              "properties": {
                                  "spec": {
                                      "properties": {
                                          "size": {
                                              "type": "string"
                                          }
                                      },
                                      "type": "object"
                                  },
                                  "status": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "type": "object"
                          }
                      },
                      "served": true,
                      "storage": true,
                      "subresources": {
                          "status": {}
                      }
                  }
              ]
          },
          "status": {
              "acceptedNames": {
                  "kind": "Cog",
                  "listKind": "CogList",
                  "plural": "cogs",
                  "singular": "cog"
              },
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-12>",
                      "message": "no conflicts found",
                      "reason": "NoConflicts",
                      "status": "True",
                      "type": "NamesAccepted"
                  },
                  {
                      "lastTransitionTime": "<time-step-12>",
                      "message": "the initial names have been accepted",
                      "reason": "InitialNamesAccepted",
                      "status": "True",
                      "type": "Established"
                  }
              ],
              "storedVersions": [
                  "v1"
              ]
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "example.com/v1",
          "kind": "Cog",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:size": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-13>"
                  }
              ],
              "name": "first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          },
          "spec": {
              "size": "large"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      Error from server (Forbidden): pods "first" is forbidden: error looking up service account shop/missing: serviceaccount "missing" not found
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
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
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      Error from server (NotFound): namespaces "missing" not found
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl create --dry-run=client --validate=false --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &create-2 |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "name": "kube-root-ca.crt",
              "namespace": "default"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-2
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-2
  - run: kubectl get configmap sluiceway-e3ec30475ded7749 --namespace=fresh --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=fresh -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-3 |
      Error from server (NotFound): namespaces "fresh" not found
  - run: kubectl get --namespace=fresh --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl create --dry-run=client --validate=false --namespace=fresh --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &create-3 |
      {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "metadata": {
              "name": "kube-root-ca.crt",
              "namespace": "fresh"
          }
      }
  - run: kubectl get --namespace=fresh --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --namespace=fresh --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &apply |
      Error from server (NotFound): namespaces "fresh" not found
      Error from server (NotFound): namespaces "fresh" not found
      Error from server (NotFound): namespaces "fresh" not found
      Error from server (NotFound): namespaces "fresh" not found
      Error from server (NotFound): namespaces "fresh" not found
      Error from server (NotFound): namespaces "fresh" not found
  - run: kubectl diff --server-side --namespace=fresh -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/node.k8s.io.v1.RuntimeClass..sandbox <tmp>/MERGED-2/node.k8s.io.v1.RuntimeClass..sandbox
      --- <tmp>/LIVE-1/node.k8s.io.v1.RuntimeClass..sandbox
      +++ <tmp>/MERGED-2/node.k8s.io.v1.RuntimeClass..sandbox
      @@ -0,0 +1,7 @@
      +apiVersion: node.k8s.io/v1
      +handler: sandbox
      +kind: RuntimeClass
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  name: sandbox
      +  uid: <uid-4>
      diff -N -U1000000 <tmp>/LIVE-1/scheduling.k8s.io.v1.PriorityClass..urgent <tmp>/MERGED-2/scheduling.k8s.io.v1.PriorityClass..urgent
      --- <tmp>/LIVE-1/scheduling.k8s.io.v1.PriorityClass..urgent
      +++ <tmp>/MERGED-2/scheduling.k8s.io.v1.PriorityClass..urgent
      @@ -0,0 +1,9 @@
      +apiVersion: scheduling.k8s.io/v1
      +kind: PriorityClass
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  generation: 1
      +  name: urgent
      +  uid: <uid-5>
      +preemptionPolicy: PreemptLowerPriority
      +value: 1
      diff -N -U1000000 <tmp>/LIVE-1/v1.Namespace..fresh <tmp>/MERGED-2/v1.Namespace..fresh
      --- <tmp>/LIVE-1/v1.Namespace..fresh
      +++ <tmp>/MERGED-2/v1.Namespace..fresh
      @@ -0,0 +1,13 @@
      +apiVersion: v1
      +kind: Namespace
      +metadata:
      +  creationTimestamp: "<time-step-17>"
      +  labels:
      +    kubernetes.io/metadata.name: fresh
      +  name: fresh
      +  uid: <uid-6>
      +spec:
      +  finalizers:
      +  - kubernetes
      +status:
      +  phase: Active
  - run: kubectl get --namespace=fresh --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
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
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-7>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com <tmp>/MERGED-4/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      --- <tmp>/LIVE-3/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      +++ <tmp>/MERGED-4/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      @@ -1,55 +1,57 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         creationTimestamp: "<time-step-12>"
      -  generation: 1
      +  generation: 2
         name: cogs.example.com
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         conversion:
           strategy: None
         group: example.com
         names:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         scope: Namespaced
         versions:
         - name: v1
           schema:
             openAPIV3Schema:
               properties:
                 spec:
                   properties:
                     size:
                       type: string
      +              unused:
      +                type: string
                   type: object
                 status:
                   type: object
                   x-kubernetes-preserve-unknown-fields: true
               type: object
           served: true
           storage: true
           subresources:
             status: {}
       status:
         acceptedNames:
           kind: Cog
           listKind: CogList
           plural: cogs
           singular: cog
         conditions:
         - lastTransitionTime: "<time-step-12>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-12>"
           message: the initial names have been accepted
           reason: InitialNamesAccepted
           status: "True"
           type: Established
         storedVersions:
         - v1
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Cog.shop.first <tmp>/MERGED-4/example.com.v1.Cog.shop.first
      --- <tmp>/LIVE-3/example.com.v1.Cog.shop.first
      +++ <tmp>/MERGED-4/example.com.v1.Cog.shop.first
      @@ -1,11 +1,11 @@
       apiVersion: example.com/v1
       kind: Cog
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 1
      +  generation: 2
         name: first
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
      -  size: large
      +  size: small
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      The CustomResourceDefinition "cogs.example.com" is invalid: status.storedVersions[0]: Invalid value: "v1": missing from spec.versions; v1 was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in v1 and removes v1 from status.storedVersions
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "spec": {
                                              "properties": {
                                                  "size": {
                                                      "type": "string"
                                                  }
                                              },
                                              "type": "object"
                                          },
                                          "status": {
                                              "type": "object",
                                              "x-kubernetes-preserve-unknown-fields": true
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true,
                              "subresources": {
                                  "status": {}
                              }
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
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
    stderr: |
      resource mapping not found for name: "new" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v2"
      ensure CRDs are installed first
      resource mapping not found for name: "first" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v2"
      ensure CRDs are installed first
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-3
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl create --dry-run=client --validate=false --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create-2
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &apply-2 |
      Error from server (NotFound): namespaces "fresh" not found
      Error from server: failed to create typed patch object (fresh/wrong; /v1, Kind=ConfigMap): .date: field not declared in schema
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *apply-2
- preview: may-not-bind
  files:
    bindings.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: lister}, rules: [{apiGroups: [''], resources: [pods], verbs: [list]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: viewer}, rules: [{apiGroups: [''], resources: [pods], verbs: [list]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader}, roleRef: {kind: Role, name: reader}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: lister}, roleRef: {kind: ClusterRole, name: lister}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: viewer}, roleRef: {kind: ClusterRole, name: viewer}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, labels: {a: b}}}
      - {apiVersion: v1, kind: Pod, metadata: {name: account}, spec: {serviceAccountName: runner, automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: default-account}, spec: {automountServiceAccountToken: false, containers: [{name: main, image: 'web:1'}]}}
    invalid-later.yaml: |
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: later}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: first, namespace: later}, data: {'a b': c}}
    merged.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    spec:
                      type: object
                      properties:
                        a: {type: string}
                        maybe: {type: string, nullable: true}
                        plain: {type: array, items: {type: string}}
                        whole: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
                        byName: {type: object, additionalProperties: {type: object, properties: {size: {type: integer, default: 7}}}}
                        parts: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string}}}}
                        added: {type: number}
                        speed: {type: integer, default: 3}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: maps}, spec: {whole: {a: new}, byName: {first: {size: 1}, second: {}}, added: 1.0}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: nulls}, spec: {maybe: null}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: lists, finalizers: [example.com/new, example.com/own]}, spec: {plain: [b], parts: [{name: second}, {name: new}, {name: first}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: status}, spec: {a: a}, status: {phase: new}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: ignored}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: taken}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: client-side}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: new}, spec: {added: 0.50}}
    new-version.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: pins.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Pin, plural: pins}
          versions:
            - name: v1beta1
              served: true
              storage: false
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        a: {type: string}
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        a: {type: string}
                        added: {type: string}
      - {apiVersion: example.com/v1, kind: Pin, metadata: {name: first}, spec: {a: new, added: new}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: levers.example.com, namespace: shop}
        spec:
          group: example.com
          scope: Cluster
          names: {kind: Lever, plural: levers}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: first, namespace: shop}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server (NotFound): rolebindings.rbac.authorization.k8s.io "reader" not found
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (NotFound): rolebindings.rbac.authorization.k8s.io "reader" not found
      Error from server (NotFound): rolebindings.rbac.authorization.k8s.io "lister" not found
      Error from server (NotFound): clusterrolebindings.rbac.authorization.k8s.io "viewer" not found
      Error from server (Forbidden): pods "account" is forbidden: error looking up service account shop/runner: serviceaccount "runner" not found
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.ClusterRole..lister <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.ClusterRole..lister
      --- <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.ClusterRole..lister
      +++ <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.ClusterRole..lister
      @@ -0,0 +1,13 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: ClusterRole
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: lister
      +  uid: <uid-8>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - list
      diff -N -U1000000 <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.ClusterRole..viewer <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.ClusterRole..viewer
      --- <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.ClusterRole..viewer
      +++ <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.ClusterRole..viewer
      @@ -0,0 +1,13 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: ClusterRole
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: viewer
      +  uid: <uid-9>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - list
      diff -N -U1000000 <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.Role.shop.reader <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.Role.shop.reader
      --- <tmp>/LIVE-5/rbac.authorization.k8s.io.v1.Role.shop.reader
      +++ <tmp>/MERGED-6/rbac.authorization.k8s.io.v1.Role.shop.reader
      @@ -0,0 +1,14 @@
      +apiVersion: rbac.authorization.k8s.io/v1
      +kind: Role
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  name: reader
      +  namespace: shop
      +  uid: <uid-10>
      +rules:
      +- apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      diff -N -U1000000 <tmp>/LIVE-5/v1.Pod.shop.default-account <tmp>/MERGED-6/v1.Pod.shop.default-account
      --- <tmp>/LIVE-5/v1.Pod.shop.default-account
      +++ <tmp>/MERGED-6/v1.Pod.shop.default-account
      @@ -0,0 +1,39 @@
      +apiVersion: v1
      +kind: Pod
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  generation: 1
      +  name: default-account
      +  namespace: shop
      +  uid: <uid-11>
      +spec:
      +  automountServiceAccountToken: false
      +  containers:
      +  - image: web:1
      +    imagePullPolicy: IfNotPresent
      +    name: main
      +    resources: {}
      +    terminationMessagePath: /dev/termination-log
      +    terminationMessagePolicy: File
      +  dnsPolicy: ClusterFirst
      +  enableServiceLinks: true
      +  preemptionPolicy: PreemptLowerPriority
      +  priority: 0
      +  restartPolicy: Always
      +  schedulerName: default-scheduler
      +  securityContext: {}
      +  serviceAccount: default
      +  serviceAccountName: default
      +  terminationGracePeriodSeconds: 30
      +  tolerations:
      +  - effect: NoExecute
      +    key: node.kubernetes.io/not-ready
      +    operator: Exists
      +    tolerationSeconds: 300
      +  - effect: NoExecute
      +    key: node.kubernetes.io/unreachable
      +    operator: Exists
      +    tolerationSeconds: 300
      +status:
      +  phase: Pending
      +  qosClass: BestEffort
      diff -N -U1000000 <tmp>/LIVE-5/v1.ServiceAccount.shop.runner <tmp>/MERGED-6/v1.ServiceAccount.shop.runner
      --- <tmp>/LIVE-5/v1.ServiceAccount.shop.runner
      +++ <tmp>/MERGED-6/v1.ServiceAccount.shop.runner
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-22>"
      +  labels:
      +    a: b
      +  name: runner
      +  namespace: shop
      +  uid: <uid-12>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
- diff: diff
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-e3ec30475ded7749 --namespace=fresh --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=fresh -f <set>
    env: {TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-3
  - run: kubectl create --dry-run=client --validate=false --namespace=fresh --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create-3
  - run: kubectl get --namespace=fresh --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --namespace=fresh --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *apply
  - run: kubectl diff --server-side --namespace=fresh -f <tmp>/part.yaml
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-7/node.k8s.io.v1.RuntimeClass..sandbox <tmp>/MERGED-8/node.k8s.io.v1.RuntimeClass..sandbox
      --- <tmp>/LIVE-7/node.k8s.io.v1.RuntimeClass..sandbox
      +++ <tmp>/MERGED-8/node.k8s.io.v1.RuntimeClass..sandbox
      @@ -0,0 +1,7 @@
      +apiVersion: node.k8s.io/v1
      +handler: sandbox
      +kind: RuntimeClass
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  name: sandbox
      +  uid: <uid-13>
      diff -u -N <tmp>/LIVE-7/scheduling.k8s.io.v1.PriorityClass..urgent <tmp>/MERGED-8/scheduling.k8s.io.v1.PriorityClass..urgent
      --- <tmp>/LIVE-7/scheduling.k8s.io.v1.PriorityClass..urgent
      +++ <tmp>/MERGED-8/scheduling.k8s.io.v1.PriorityClass..urgent
      @@ -0,0 +1,9 @@
      +apiVersion: scheduling.k8s.io/v1
      +kind: PriorityClass
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  generation: 1
      +  name: urgent
      +  uid: <uid-14>
      +preemptionPolicy: PreemptLowerPriority
      +value: 1
      diff -u -N <tmp>/LIVE-7/v1.Namespace..fresh <tmp>/MERGED-8/v1.Namespace..fresh
      --- <tmp>/LIVE-7/v1.Namespace..fresh
      +++ <tmp>/MERGED-8/v1.Namespace..fresh
      @@ -0,0 +1,13 @@
      +apiVersion: v1
      +kind: Namespace
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  labels:
      +    kubernetes.io/metadata.name: fresh
      +  name: fresh
      +  uid: <uid-15>
      +spec:
      +  finalizers:
      +  - kubernetes
      +status:
      +  phase: Active
- deploy: new-version
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &get-6 |
      unable to recognize no matches for kind "Pin" in version "example.com/v1"
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-7 |
      {
          "apiVersion": "apiextensions.k8s.io/v1",
          "kind": "CustomResourceDefinition",
          "metadata": {
              "creationTimestamp": "<time-step-12>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "apiextensions.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:group": {},
                              "f:names": {
                                  "f:kind": {},
                                  "f:plural": {}
                              },
                              "f:scope": {},
                              "f:versions": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-12>"
                  },
                  {
                      "apiVersion": "apiextensions.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:status": {
                              "f:acceptedNames": {
                                  "f:kind": {},
                                  "f:listKind": {},
                                  "f:plural": {},
                                  "f:singular": {}
                              },
                              "f:conditions": {
                                  "k:{\"type\":\"Established\"}": {
                                      ".": {},
                                      "f:lastTransitionTime": {},
                                      "f:message": {},
                                      "f:reason": {},
                                      "f:status": {},
                                      "f:type": {}
                                  },
                                  "k:{\"type\":\"NamesAccepted\"}": {
                                      ".": {},
                                      "f:lastTransitionTime": {},
                                      "f:message": {},
                                      "f:reason": {},
                                      "f:status": {},
                                      "f:type": {}
                                  }
                              }
                          }
                      },
                      "manager": "kube-apiserver",
                      "operation": "Update",
                      "subresource": "status",
                      "time": "<time-step-12>"
                  }
              ],
              "name": "pins.example.com",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-16>"
          },
          "spec": {
              "conversion": {
                  "strategy": "None"
              },
              "group": "example.com",
              "names": {
                  "kind": "Pin",
                  "listKind": "PinList",
                  "plural": "pins",
                  "singular": "pin"
              },
              "scope": "Namespaced",
              "versions": [
                  {
                      "name": "v1beta1",
                      "schema": {
                          "openAPIV3Schema": {
                              "properties": {
                                  "spec": {
                                      "properties": {
                                          "a": {
                                              "type": "string"
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "type": "object"
                          }
                      },
                      "served": true,
                      "storage": true
                  }
              ]
          },
          "status": {
              "acceptedNames": {
                  "kind": "Pin",
                  "listKind": "PinList",
                  "plural": "pins",
                  "singular": "pin"
              },
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-12>",
                      "message": "no conflicts found",
                      "reason": "NoConflicts",
                      "status": "True",
                      "type": "NamesAccepted"
                  },
                  {
                      "lastTransitionTime": "<time-step-12>",
                      "message": "the initial names have been accepted",
                      "reason": "InitialNamesAccepted",
                      "status": "True",
                      "type": "Established"
                  }
              ],
              "storedVersions": [
                  "v1beta1"
              ]
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {
          "apiVersion": "example.com/v1beta1",
          "kind": "Pin",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1beta1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-13>"
                  }
              ],
              "name": "first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-17>"
          },
          "spec": {
              "a": "a"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      error: resource mapping not found for name: "first" namespace: "" from "<set>": no matches for kind "Pin" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: &get-9 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "pins.example.com",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Pin",
                          "listKind": "PinList",
                          "plural": "pins",
                          "singular": "pin"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1beta1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "spec": {
                                              "properties": {
                                                  "a": {
                                                      "type": "string"
                                                  }
                                              },
                                              "type": "object"
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Pin",
                          "listKind": "PinList",
                          "plural": "pins",
                          "singular": "pin"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1beta1"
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
    stderr: |
      resource mapping not found for name: "first" namespace: "" from "<set>": no matches for kind "Pin" in version "example.com/v1"
      ensure CRDs are installed first
      resource mapping not found for name: "first" namespace: "shop" from "<set>": no matches for kind "Lever" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Namespace",
          "metadata": {
              "creationTimestamp": "<time-step-0>",
              "labels": {
                  "kubernetes.io/metadata.name": "shop"
              },
              "managedFields": [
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
              "resourceVersion": "<resource-version-7>",
              "uid": "<uid-18>"
          },
          "spec": {
              "finalizers": [
                  "kubernetes"
              ]
          },
          "status": {
              "phase": "Active"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com <tmp>/MERGED-10/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com
      --- <tmp>/LIVE-9/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com
      +++ <tmp>/MERGED-10/apiextensions.k8s.io.v1.CustomResourceDefinition..levers.example.com
      @@ -0,0 +1,32 @@
      +apiVersion: apiextensions.k8s.io/v1
      +kind: CustomResourceDefinition
      +metadata:
      +  creationTimestamp: "<time-step-24>"
      +  generation: 1
      +  name: levers.example.com
      +  uid: <uid-19>
      +spec:
      +  conversion:
      +    strategy: None
      +  group: example.com
      +  names:
      +    kind: Lever
      +    listKind: LeverList
      +    plural: levers
      +    singular: lever
      +  scope: Cluster
      +  versions:
      +  - name: v1
      +    schema:
      +      openAPIV3Schema:
      +        type: object
      +        x-kubernetes-preserve-unknown-fields: true
      +    served: true
      +    storage: true
      +status:
      +  acceptedNames:
      +    kind: ""
      +    plural: ""
      +  conditions: null
      +  storedVersions:
      +  - v1
      diff -N -U1000000 <tmp>/LIVE-9/apiextensions.k8s.io.v1.CustomResourceDefinition..pins.example.com <tmp>/MERGED-10/apiextensions.k8s.io.v1.CustomResourceDefinition..pins.example.com
      --- <tmp>/LIVE-9/apiextensions.k8s.io.v1.CustomResourceDefinition..pins.example.com
      +++ <tmp>/MERGED-10/apiextensions.k8s.io.v1.CustomResourceDefinition..pins.example.com
      @@ -1,50 +1,65 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         creationTimestamp: "<time-step-12>"
      -  generation: 1
      +  generation: 2
         name: pins.example.com
         resourceVersion: "<resource-version-5>"
         uid: <uid-16>
       spec:
         conversion:
           strategy: None
         group: example.com
         names:
           kind: Pin
           listKind: PinList
           plural: pins
           singular: pin
         scope: Namespaced
         versions:
         - name: v1beta1
           schema:
             openAPIV3Schema:
               properties:
                 spec:
                   properties:
                     a:
                       type: string
                   type: object
               type: object
           served: true
      +    storage: false
      +  - name: v1
      +    schema:
      +      openAPIV3Schema:
      +        properties:
      +          spec:
      +            properties:
      +              a:
      +                type: string
      +              added:
      +                type: string
      +            type: object
      +        type: object
      +    served: true
           storage: true
       status:
         acceptedNames:
           kind: Pin
           listKind: PinList
           plural: pins
           singular: pin
         conditions:
         - lastTransitionTime: "<time-step-12>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-12>"
           message: the initial names have been accepted
           reason: InitialNamesAccepted
           status: "True"
           type: Established
         storedVersions:
         - v1beta1
      +  - v1
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-9
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-6
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl apply --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      customresourcedefinition.apiextensions.k8s.io/pins.example.com serverside-applied
      customresourcedefinition.apiextensions.k8s.io/levers.example.com serverside-applied
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server: failed to prune fields: failed to convert merged object to last applied version: .spec.added: field not declared in schema
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "example.com/v1",
          "kind": "Pin",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1beta1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-13>"
                  }
              ],
              "name": "first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-17>"
          },
          "spec": {
              "a": "a"
          }
      }
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      pin.example.com/first patched
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/example.com.v1.Lever..first <tmp>/MERGED-12/example.com.v1.Lever..first
      --- <tmp>/LIVE-11/example.com.v1.Lever..first
      +++ <tmp>/MERGED-12/example.com.v1.Lever..first
      @@ -0,0 +1,7 @@
      +apiVersion: example.com/v1
      +kind: Lever
      +metadata:
      +  creationTimestamp: "<time-step-24>"
      +  generation: 1
      +  name: first
      +  uid: <uid-20>
      diff -N -U1000000 <tmp>/LIVE-11/example.com.v1.Pin.shop.first <tmp>/MERGED-12/example.com.v1.Pin.shop.first
      --- <tmp>/LIVE-11/example.com.v1.Pin.shop.first
      +++ <tmp>/MERGED-12/example.com.v1.Pin.shop.first
      @@ -1,11 +1,12 @@
       apiVersion: example.com/v1
       kind: Pin
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 1
      +  generation: 2
         name: first
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-17>
       spec:
         a: a
      +  added: new
  - run: kubectl apply --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      pin.example.com/first serverside-applied
      lever.example.com/first serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- deploy: edited-between-stages
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-10 |
      {
          "apiVersion": "example.com/v1",
          "kind": "Gear",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "generation": 2,
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:a": {}
                          },
                          "f:status": {
                              "f:phase": {}
                          }
                      },
                      "manager": "operator",
                      "operation": "Apply",
                      "time": "<time-step-14>"
                  }
              ],
              "name": "ignored",
              "namespace": "shop",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-21>"
          },
          "spec": {
              "a": "operator"
          },
          "status": {
              "phase": "running"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server: failed to create typed patch object (shop/maps; example.com/v1, Kind=Gear): .spec.added: field not declared in schema
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "spec": {
                                              "properties": {
                                                  "a": {
                                                      "type": "string"
                                                  },
                                                  "byName": {
                                                      "additionalProperties": {
                                                          "properties": {
                                                              "size": {
                                                                  "type": "integer"
                                                              }
                                                          },
                                                          "type": "object"
                                                      },
                                                      "type": "object"
                                                  },
                                                  "gone": {
                                                      "type": "string"
                                                  },
                                                  "maybe": {
                                                      "nullable": true,
                                                      "type": "string"
                                                  },
                                                  "parts": {
                                                      "items": {
                                                          "properties": {
                                                              "name": {
                                                                  "type": "string"
                                                              }
                                                          },
                                                          "required": [
                                                              "name"
                                                          ],
                                                          "type": "object"
                                                      },
                                                      "type": "array",
                                                      "x-kubernetes-list-map-keys": [
                                                          "name"
                                                      ],
                                                      "x-kubernetes-list-type": "map"
                                                  },
                                                  "plain": {
                                                      "items": {
                                                          "type": "string"
                                                      },
                                                      "type": "array"
                                                  },
                                                  "whole": {
                                                      "additionalProperties": {
                                                          "type": "string"
                                                      },
                                                      "type": "object",
                                                      "x-kubernetes-map-type": "atomic"
                                                  }
                                              },
                                              "type": "object"
                                          },
                                          "status": {
                                              "type": "object",
                                              "x-kubernetes-preserve-unknown-fields": true
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {},
                                      "f:byName": {
                                          "f:first": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:gone": {},
                                      "f:whole": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:byName": {
                                          "f:foreign": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:gone": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "maps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "a": "a",
                      "byName": {
                          "first": {
                              "size": 1
                          },
                          "foreign": {
                              "size": 2
                          }
                      },
                      "gone": "a",
                      "whole": {
                          "a": "a",
                          "b": "b"
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {},
                                      "f:byName": {
                                          "f:first": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:maybe": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "nulls",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "a": "a",
                      "byName": {
                          "first": {
                              "size": 1
                          }
                      },
                      "maybe": "a"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "finalizers": [
                          "example.com/own",
                          "example.com/foreign"
                      ],
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/own\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"first\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"second\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/foreign\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"first\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"foreign\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"second\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "lists",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "first"
                          },
                          {
                              "name": "foreign"
                          },
                          {
                              "name": "second"
                          }
                      ],
                      "plain": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "status",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "a": "a"
                  },
                  "status": {
                      "phase": "old"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"metadata\":{\"annotations\":{},\"name\":\"client-side\",\"namespace\":\"shop\"},\"spec\":{\"a\":\"a\",\"maybe\":\"a\"}}\n"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:maybe": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "a": "a",
                      "maybe": "a"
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
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apiextensions.k8s.io/v1",
          "kind": "CustomResourceDefinition",
          "metadata": {
              "creationTimestamp": "<time-step-12>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "apiextensions.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:group": {},
                              "f:names": {
                                  "f:kind": {},
                                  "f:plural": {}
                              },
                              "f:scope": {},
                              "f:versions": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-12>"
                  },
                  {
                      "apiVersion": "apiextensions.k8s.io/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:status": {
                              "f:acceptedNames": {
                                  "f:kind": {},
                                  "f:listKind": {},
                                  "f:plural": {},
                                  "f:singular": {}
                              },
                              "f:conditions": {
                                  "k:{\"type\":\"Established\"}": {
                                      ".": {},
                                      "f:lastTransitionTime": {},
                                      "f:message": {},
                                      "f:reason": {},
                                      "f:status": {},
                                      "f:type": {}
                                  },
                                  "k:{\"type\":\"NamesAccepted\"}": {
                                      ".": {},
                                      "f:lastTransitionTime": {},
                                      "f:message": {},
                                      "f:reason": {},
                                      "f:status": {},
                                      "f:type": {}
                                  }
                              }
                          }
                      },
                      "manager": "kube-apiserver",
                      "operation": "Update",
                      "subresource": "status",
                      "time": "<time-step-12>"
                  }
              ],
              "name": "gears.example.com",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-22>"
          },
          "spec": {
              "conversion": {
                  "strategy": "None"
              },
              "group": "example.com",
              "names": {
                  "kind": "Gear",
                  "listKind": "GearList",
                  "plural": "gears",
                  "singular": "gear"
              },
              "scope": "Namespaced",
              "versions": [
                  {
                      "name": "v1",
                      "schema": {
                          "openAPIV3Schema": {
                              "properties": {
                                  "spec": {
                                      "properties": {
                                          "a": {
                                              "type": "string"
                                          },
                                          "byName": {
                                              "additionalProperties": {
                                                  "properties": {
                                                      "size": {
                                                          "type": "integer"
                                                      }
                                                  },
                                                  "type": "object"
                                              },
                                              "type": "object"
                                          },
                                          "gone": {
                                              "type": "string"
                                          },
                                          "maybe": {
                                              "nullable": true,
                                              "type": "string"
                                          },
                                          "parts": {
                                              "items": {
                                                  "properties": {
                                                      "name": {
                                                          "type": "string"
                                                      }
                                                  },
                                                  "required": [
                                                      "name"
                                                  ],
                                                  "type": "object"
                                              },
                                              "type": "array",
                                              "x-kubernetes-list-map-keys": [
                                                  "name"
                                              ],
                                              "x-kubernetes-list-type": "map"
                                          },
                                          "plain": {
                                              "items": {
                                                  "type": "string"
                                              },
                                              "type": "array"
                                          },
                                          "whole": {
                                              "additionalProperties": {
                                                  "type": "string"
                                              },
                                              "type": "object",
                                              "x-kubernetes-map-type": "atomic"
                                          }
                                      },
                                      "type": "object"
                                  },
                                  "status": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "type": "object"
                          }
                      },
                      "served": true,
                      "storage": true
                  }
              ]
          },
          "status": {
              "acceptedNames": {
                  "kind": "Gear",
                  "listKind": "GearList",
                  "plural": "gears",
                  "singular": "gear"
              },
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-12>",
                      "message": "no conflicts found",
                      "reason": "NoConflicts",
                      "status": "True",
                      "type": "NamesAccepted"
                  },
                  {
                      "lastTransitionTime": "<time-step-12>",
                      "message": "the initial names have been accepted",
                      "reason": "InitialNamesAccepted",
                      "status": "True",
                      "type": "Established"
                  }
              ],
              "storedVersions": [
                  "v1"
              ]
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {},
                                      "f:byName": {
                                          "f:first": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:gone": {},
                                      "f:whole": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:byName": {
                                          "f:foreign": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:gone": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "maps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "a": "a",
                      "byName": {
                          "first": {
                              "size": 1
                          },
                          "foreign": {
                              "size": 2
                          }
                      },
                      "gone": "a",
                      "whole": {
                          "a": "a",
                          "b": "b"
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {},
                                      "f:byName": {
                                          "f:first": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:maybe": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "nulls",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "a": "a",
                      "byName": {
                          "first": {
                              "size": 1
                          }
                      },
                      "maybe": "a"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "finalizers": [
                          "example.com/own",
                          "example.com/foreign"
                      ],
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/own\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"first\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"second\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/foreign\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"first\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"foreign\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"second\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "lists",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "first"
                          },
                          {
                              "name": "foreign"
                          },
                          {
                              "name": "second"
                          }
                      ],
                      "plain": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "status",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "a": "a"
                  },
                  "status": {
                      "phase": "old"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"metadata\":{\"annotations\":{},\"name\":\"client-side\",\"namespace\":\"shop\"},\"spec\":{\"a\":\"a\",\"maybe\":\"a\"}}\n"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:maybe": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "a": "a",
                      "maybe": "a"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      gear.example.com/ignored serverside-applied (server dry run)
    stderr: |
      Error from server: failed to create typed patch object (shop/new; example.com/v1, Kind=Gear): .spec.added: field not declared in schema
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-13/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com <tmp>/MERGED-14/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com
      --- <tmp>/LIVE-13/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com
      +++ <tmp>/MERGED-14/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com
      @@ -1,86 +1,90 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         creationTimestamp: "<time-step-12>"
      -  generation: 1
      +  generation: 2
         name: gears.example.com
         resourceVersion: "<resource-version-10>"
         uid: <uid-22>
       spec:
         conversion:
           strategy: None
         group: example.com
         names:
           kind: Gear
           listKind: GearList
           plural: gears
           singular: gear
         scope: Namespaced
         versions:
         - name: v1
           schema:
             openAPIV3Schema:
               properties:
                 spec:
                   properties:
                     a:
                       type: string
      +              added:
      +                type: number
                     byName:
                       additionalProperties:
                         properties:
                           size:
      +                      default: 7
                             type: integer
                         type: object
                       type: object
      -              gone:
      -                type: string
                     maybe:
                       nullable: true
                       type: string
                     parts:
                       items:
                         properties:
                           name:
                             type: string
                         required:
                         - name
                         type: object
                       type: array
                       x-kubernetes-list-map-keys:
                       - name
                       x-kubernetes-list-type: map
                     plain:
                       items:
                         type: string
                       type: array
      +              speed:
      +                default: 3
      +                type: integer
                     whole:
                       additionalProperties:
                         type: string
                       type: object
                       x-kubernetes-map-type: atomic
                   type: object
                 status:
                   type: object
                   x-kubernetes-preserve-unknown-fields: true
               type: object
           served: true
           storage: true
       status:
         acceptedNames:
           kind: Gear
           listKind: GearList
           plural: gears
           singular: gear
         conditions:
         - lastTransitionTime: "<time-step-12>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-12>"
           message: the initial names have been accepted
           reason: InitialNamesAccepted
           status: "True"
           type: Established
         storedVersions:
         - v1
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "spec": {
                                              "properties": {
                                                  "a": {
                                                      "type": "string"
                                                  },
                                                  "byName": {
                                                      "additionalProperties": {
                                                          "properties": {
                                                              "size": {
                                                                  "type": "integer"
                                                              }
                                                          },
                                                          "type": "object"
                                                      },
                                                      "type": "object"
                                                  },
                                                  "gone": {
                                                      "type": "string"
                                                  },
                                                  "maybe": {
                                                      "nullable": true,
                                                      "type": "string"
                                                  },
                                                  "parts": {
                                                      "items": {
                                                          "properties": {
                                                              "name": {
                                                                  "type": "string"
                                                              }
                                                          },
                                                          "required": [
                                                              "name"
                                                          ],
                                                          "type": "object"
                                                      },
                                                      "type": "array",
                                                      "x-kubernetes-list-map-keys": [
                                                          "name"
                                                      ],
                                                      "x-kubernetes-list-type": "map"
                                                  },
                                                  "plain": {
                                                      "items": {
                                                          "type": "string"
                                                      },
                                                      "type": "array"
                                                  },
                                                  "whole": {
                                                      "additionalProperties": {
                                                          "type": "string"
                                                      },
                                                      "type": "object",
                                                      "x-kubernetes-map-type": "atomic"
                                                  }
                                              },
                                              "type": "object"
                                          },
                                          "status": {
                                              "type": "object",
                                              "x-kubernetes-preserve-unknown-fields": true
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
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
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-10
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-12>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-22>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "properties": {
                                          "spec": {
                                              "properties": {
                                                  "a": {
                                                      "type": "string"
                                                  },
                                                  "byName": {
                                                      "additionalProperties": {
                                                          "properties": {
                                                              "size": {
                                                                  "type": "integer"
                                                              }
                                                          },
                                                          "type": "object"
                                                      },
                                                      "type": "object"
                                                  },
                                                  "gone": {
                                                      "type": "string"
                                                  },
                                                  "maybe": {
                                                      "nullable": true,
                                                      "type": "string"
                                                  },
                                                  "parts": {
                                                      "items": {
                                                          "properties": {
                                                              "name": {
                                                                  "type": "string"
                                                              }
                                                          },
                                                          "required": [
                                                              "name"
                                                          ],
                                                          "type": "object"
                                                      },
                                                      "type": "array",
                                                      "x-kubernetes-list-map-keys": [
                                                          "name"
                                                      ],
                                                      "x-kubernetes-list-type": "map"
                                                  },
                                                  "plain": {
                                                      "items": {
                                                          "type": "string"
                                                      },
                                                      "type": "array"
                                                  },
                                                  "whole": {
                                                      "additionalProperties": {
                                                          "type": "string"
                                                      },
                                                      "type": "object",
                                                      "x-kubernetes-map-type": "atomic"
                                                  }
                                              },
                                              "type": "object"
                                          },
                                          "status": {
                                              "type": "object",
                                              "x-kubernetes-preserve-unknown-fields": true
                                          }
                                      },
                                      "type": "object"
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-12>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {},
                                      "f:byName": {
                                          "f:first": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:gone": {},
                                      "f:whole": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:byName": {
                                          "f:foreign": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:gone": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "maps",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-23>"
                  },
                  "spec": {
                      "a": "a",
                      "byName": {
                          "first": {
                              "size": 1
                          },
                          "foreign": {
                              "size": 2
                          }
                      },
                      "gone": "a",
                      "whole": {
                          "a": "a",
                          "b": "b"
                      }
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {},
                                      "f:byName": {
                                          "f:first": {
                                              ".": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:maybe": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "nulls",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-24>"
                  },
                  "spec": {
                      "a": "a",
                      "byName": {
                          "first": {
                              "size": 1
                          }
                      },
                      "maybe": "a"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "finalizers": [
                          "example.com/own",
                          "example.com/foreign"
                      ],
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/own\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"first\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"second\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:plain": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/foreign\"": {}
                                      }
                                  },
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"first\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"foreign\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"second\"}": {
                                              ".": {},
                                              "f:name": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "lists",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-25>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "first"
                          },
                          {
                              "name": "foreign"
                          },
                          {
                              "name": "second"
                          }
                      ],
                      "plain": [
                          "a",
                          "b"
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "status",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-26>"
                  },
                  "spec": {
                      "a": "a"
                  },
                  "status": {
                      "phase": "old"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-21>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:a": {}
                                  },
                                  "f:status": {
                                      "f:phase": {}
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "taken",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-27>"
                  },
                  "spec": {
                      "a": "operator"
                  },
                  "status": {
                      "phase": "running"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"metadata\":{\"annotations\":{},\"name\":\"client-side\",\"namespace\":\"shop\"},\"spec\":{\"a\":\"a\",\"maybe\":\"a\"}}\n"
                      },
                      "creationTimestamp": "<time-step-15>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubectl.kubernetes.io/last-applied-configuration": {}
                                      }
                                  },
                                  "f:spec": {
                                      ".": {},
                                      "f:a": {},
                                      "f:maybe": {}
                                  }
                              },
                              "manager": "kubectl-client-side-apply",
                              "operation": "Update",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "client-side",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-28>"
                  },
                  "spec": {
                      "a": "a",
                      "maybe": "a"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      customresourcedefinition.apiextensions.k8s.io/gears.example.com serverside-applied
  - run: kubectl diff --server-side --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.client-side <tmp>/MERGED-16/example.com.v1.Gear.shop.client-side
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.client-side
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.client-side
      @@ -1,16 +1,16 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"annotations":{},"name":"client-side","namespace":"shop"},"spec":{"a":"a","maybe":"a"}}
      +      {"apiVersion":"example.com/v1","kind":"Gear","metadata":{"name":"client-side","namespace":"shop"},"spec":{"a":"a"}}
         creationTimestamp: "<time-step-15>"
         generation: 1
         name: client-side
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-28>
       spec:
         a: a
         maybe: a
         speed: 3
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.lists <tmp>/MERGED-16/example.com.v1.Gear.shop.lists
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.lists
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.lists
      @@ -1,21 +1,22 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-13>"
         finalizers:
      +  - example.com/new
         - example.com/own
         - example.com/foreign
      -  generation: 2
      +  generation: 3
         name: lists
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-25>
       spec:
         parts:
      -  - name: first
         - name: foreign
         - name: second
      +  - name: new
      +  - name: first
         plain:
      -  - a
         - b
         speed: 3
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.maps <tmp>/MERGED-16/example.com.v1.Gear.shop.maps
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.maps
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.maps
      @@ -1,20 +1,21 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 2
      +  generation: 3
         name: maps
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-23>
       spec:
      -  a: a
      +  added: 1
         byName:
           first:
             size: 1
           foreign:
             size: 2
      +    second:
      +      size: 7
         speed: 3
         whole:
      -    a: a
      -    b: b
      +    a: new
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.new <tmp>/MERGED-16/example.com.v1.Gear.shop.new
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.new
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.new
      @@ -0,0 +1,11 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-25>"
      +  generation: 1
      +  name: new
      +  namespace: shop
      +  uid: <uid-29>
      +spec:
      +  added: 0.5
      +  speed: 3
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.nulls <tmp>/MERGED-16/example.com.v1.Gear.shop.nulls
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.nulls
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.nulls
      @@ -1,16 +1,12 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 1
      +  generation: 2
         name: nulls
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-24>
       spec:
      -  a: a
      -  byName:
      -    first:
      -      size: 1
      -  maybe: a
      +  maybe: null
         speed: 3
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.status <tmp>/MERGED-16/example.com.v1.Gear.shop.status
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.status
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.status
      @@ -1,14 +1,14 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 2
      +  generation: 3
         name: status
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-26>
       spec:
      -  a: by-hand
      +  a: a
         speed: 3
       status:
      -  phase: old
      +  phase: new
      diff -N -U1000000 <tmp>/LIVE-15/example.com.v1.Gear.shop.taken <tmp>/MERGED-16/example.com.v1.Gear.shop.taken
      --- <tmp>/LIVE-15/example.com.v1.Gear.shop.taken
      +++ <tmp>/MERGED-16/example.com.v1.Gear.shop.taken
      @@ -1,14 +1,14 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-13>"
      -  generation: 2
      +  generation: 3
         name: taken
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-27>
       spec:
      -  a: operator
      +  a: a
         speed: 3
       status:
         phase: running
- deploy: invalid-later
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-4 |
      Error from server (NotFound): namespaces "later" not found
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl create --dry-run=client --validate=false --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create-2
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --dry-run=server --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-4
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-17/v1.Namespace..later <tmp>/MERGED-18/v1.Namespace..later
      --- <tmp>/LIVE-17/v1.Namespace..later
      +++ <tmp>/MERGED-18/v1.Namespace..later
      @@ -0,0 +1,13 @@
      +apiVersion: v1
      +kind: Namespace
      +metadata:
      +  creationTimestamp: "<time-step-26>"
      +  labels:
      +    kubernetes.io/metadata.name: later
      +  name: later
      +  uid: <uid-30>
      +spec:
      +  finalizers:
      +  - kubernetes
      +status:
      +  phase: Active
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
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
                      "namespace": "default",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-7>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
  - run: kubectl apply --server-side -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      namespace/later serverside-applied
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-5 |
      The ConfigMap "first" is invalid: data[a b]: Invalid value: "a b": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
  - run: kubectl diff --server-side -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-5

format: 2
scenario: destroy
description: Stacks are destroyed under prune's rules, and a finalizer holds one up. A destroy is refused without an inventory, and while a living stack has the same objects or can't be read.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:f0fffde28db72a29e5235cd040ca4315c49f0d8acc6569c35cf20984269120a1
scenario_digest: sha256:60205c70a3de528e8c3ff8ba7c7bf09c
steps:
- preview: renamed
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
    kind.yaml: |
      {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: cogs.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Cog, plural: cogs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
    living.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: renamed, namespace: shop}, data: {a: b}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: a, namespace: lived-in}}
    namespace.yaml: |
      {apiVersion: v1, kind: Namespace, metadata: {name: lived-in, labels: {a: b}}}
    no-prune.yaml: |
      # Nothing.
    old-name.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: renamed}, data: {a: b}}
    sluiceway.yaml: |
      stacks:
        - {path: main.yaml, tool: kubectl, options: {prune: true, fieldManager: main}, deployTimeout: 1, destroy: true}
        - {path: old-name.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
        - {path: namespace.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
        - {path: kind.yaml, tool: kubectl, options: {namespace: shop, prune: true}, destroy: true}
        - {path: no-prune.yaml, tool: kubectl, options: {namespace: shop}, destroy: true}
        - {path: living.yaml, tool: kubectl}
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
  - run: kubectl get configmap sluiceway-3e5e80a2fa0183b9 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"renamed\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "old-name.yaml"
              },
              "creationTimestamp": "<time-step-8>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-3e5e80a2fa0183b9",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-8>",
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
                      "time": "<time-step-8>"
                  }
              ],
              "name": "renamed",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"lived-in\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "namespace.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-07a4b8fd13afa96b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"renamed\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-name.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-3e5e80a2fa0183b9",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "kind.yaml"
                      },
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ef5255061d6f0087",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: namespace-in-use
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-07a4b8fd13afa96b --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"lived-in\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "namespace.yaml"
              },
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-07a4b8fd13afa96b",
              "namespace": "shop",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-3>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "kind": "Namespace",
          "metadata": {
              "creationTimestamp": "<time-step-9>",
              "labels": {
                  "a": "b",
                  "kubernetes.io/metadata.name": "lived-in"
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
                      "time": "<time-step-9>"
                  }
              ],
              "name": "lived-in",
              "resourceVersion": "<resource-version-5>",
              "uid": "<uid-5>"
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
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
- preview: kind-in-use
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-ef5255061d6f0087 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "kind.yaml"
              },
              "creationTimestamp": "<time-step-10>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-ef5255061d6f0087",
              "namespace": "shop",
              "resourceVersion": "<resource-version-4>",
              "uid": "<uid-4>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "apiextensions.k8s.io/v1",
          "kind": "CustomResourceDefinition",
          "metadata": {
              "creationTimestamp": "<time-step-10>",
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
                      "time": "<time-step-10>"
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
                      "time": "<time-step-10>"
                  }
              ],
              "name": "cogs.example.com",
              "resourceVersion": "<resource-version-6>",
              "uid": "<uid-6>"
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
                  "kind": "Cog",
                  "listKind": "CogList",
                  "plural": "cogs",
                  "singular": "cog"
              },
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-10>",
                      "message": "no conflicts found",
                      "reason": "NoConflicts",
                      "status": "True",
                      "type": "NamesAccepted"
                  },
                  {
                      "lastTransitionTime": "<time-step-10>",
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
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
- preview: no-prune
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
- deploy: blocked
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"namespace\":\"shop\",\"name\":\"goes-owner-of-terminating\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"namespace\":\"shop\",\"name\":\"kept-owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"kept-adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"kept-home\",\"name\":\"kept\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"goes-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"default\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-late\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-late-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"kube-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"kept-home\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-7>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "default",
              "resourceVersion": "<resource-version-7>",
              "uid": "<uid-7>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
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
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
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
                              "lastTransitionTime": "<time-step-7>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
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
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "a": "b",
                          "kubernetes.io/metadata.name": "kept-home"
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
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-home",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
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
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {},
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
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
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-owner-of-terminating",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "terminating"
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
                                  "app": "terminating"
                              }
                          },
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
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          }
                      ],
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
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {},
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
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
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-owner",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "kept"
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
                                  "app": "kept"
                              }
                          },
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
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1",
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "kept"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      },
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-11>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-adopted",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "kept-owner",
                              "uid": "<uid-11>"
                          }
                      ],
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "kept"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "kept"
                              }
                          },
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
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1",
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-13>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "app": "terminating"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      },
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      },
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-10>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "kept-terminating",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "goes-owner-of-terminating",
                              "uid": "<uid-10>"
                          }
                      ],
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "terminating"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "terminating"
                              }
                          },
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
                  },
                  "status": {
                      "observedGeneration": 2,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept",
                      "namespace": "kept-home",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "a": "b"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-first",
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
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "default",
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
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes",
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
                      "creationTimestamp": "<time-step-7>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late",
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
                      "creationTimestamp": "<time-step-7>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kube-goes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-6 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"namespace\":\"shop\",\"name\":\"goes-owner-of-terminating\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"namespace\":\"shop\",\"name\":\"kept-owner\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"kept-adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"namespace\":\"shop\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"kept-home\",\"name\":\"kept\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"goes-first\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"default\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-late\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"goes-late-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"kube-goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"kept-home\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-7>",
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
    stdout: &get-7 |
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
              "resourceVersion": "<resource-version-21>",
              "uid": "<uid-21>"
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "example.com/v1",
          "kind": "Gear",
          "metadata": {
              "creationTimestamp": "<time-step-7>",
              "generation": 1,
              "labels": {
                  "a": "b"
              },
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:a": {}
                              }
                          }
                      },
                      "manager": "main",
                      "operation": "Apply",
                      "time": "<time-step-7>"
                  }
              ],
              "name": "goes-first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-15>",
              "uid": "<uid-15>"
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl delete --ignore-not-found --timeout=24s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      gear.example.com "goes-first" deleted from shop namespace
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-8 |
      {"kind":"APIResourceList","apiVersion":"v1","groupVersion":"example.com/v1","resources":[{"name":"gears","singularName":"gear","namespaced":true,"kind":"Gear","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"8Jq+9EUyNyI="},{"name":"cogs","singularName":"cog","namespaced":true,"kind":"Cog","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"jueby5SAF9E="}]}
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {},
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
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
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-owner-of-terminating",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "terminating"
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
                                  "app": "terminating"
                              }
                          },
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
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "default",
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
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes",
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
                      "creationTimestamp": "<time-step-7>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late",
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
                      "creationTimestamp": "<time-step-7>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kube-goes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl delete --ignore-not-found --timeout=24s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      deployment.apps "goes-owner-of-terminating" deleted from shop namespace
      configmap "default" deleted from shop namespace
      configmap "goes" deleted from shop namespace
      configmap "goes-late" deleted from shop namespace
      configmap "goes-late-too" deleted from shop namespace
      configmap "kube-goes" deleted from shop namespace
    stderr: |
      error: timed out waiting for the condition on configmaps/goes-late
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-7>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-18>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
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
                      "creationTimestamp": "<time-step-7>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-18>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-19>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
- deploy: continued
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:paused": {},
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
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
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-owner",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "paused": true,
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "kept"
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
                                  "app": "kept"
                              }
                          },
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
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment is paused",
                              "reason": "DeploymentPaused",
                              "status": "Unknown",
                              "type": "Progressing"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          }
                      ],
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1",
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "kept"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      },
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-11>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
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
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-adopted",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "kept-owner",
                              "uid": "<uid-11>"
                          }
                      ],
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "kept"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "kept"
                              }
                          },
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
                  },
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1",
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-13>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "generation": 2,
                      "labels": {
                          "app": "terminating"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      },
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      },
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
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
                                                  "k:{\"name\":\"a\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-10>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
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
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "kept-terminating",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "goes-owner-of-terminating",
                              "uid": "<uid-10>"
                          }
                      ],
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "terminating"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "terminating"
                              }
                          },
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
                  },
                  "status": {
                      "observedGeneration": 2,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept",
                      "namespace": "kept-home",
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
                      "creationTimestamp": "<time-step-7>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-18>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "main",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-late",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-18>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-8
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl get configmap kube-root-ca.crt --namespace=default --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-7
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-7>",
              "deletionGracePeriodSeconds": 0,
              "deletionTimestamp": "<time-step-18>",
              "finalizers": [
                  "example.com/hold"
              ],
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:a": {}
                          },
                          "f:metadata": {
                              "f:finalizers": {
                                  "v:\"example.com/hold\"": {}
                              }
                          }
                      },
                      "manager": "main",
                      "operation": "Apply",
                      "time": "<time-step-7>"
                  }
              ],
              "name": "goes-late",
              "namespace": "shop",
              "resourceVersion": "<resource-version-22>",
              "uid": "<uid-18>"
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl delete --ignore-not-found --timeout=24s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-6
  - run: kubectl get configmap sluiceway-4a08726220629690 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl delete --ignore-not-found --timeout=24s -f <tmp>/delete.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "sluiceway-4a08726220629690" deleted from default namespace
- preview: nothing-left
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-4a08726220629690 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- preview: living-unreadable
  files:
    living.yaml: |
      [
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-3e5e80a2fa0183b9 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
- preview: inventory-unreadable
  files:
    living.yaml: |
      # Nothing.
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-3e5e80a2fa0183b9 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"lived-in\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "namespace.yaml"
                      },
                      "creationTimestamp": "<time-step-9>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-07a4b8fd13afa96b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"renamed\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "old-name.yaml"
                      },
                      "creationTimestamp": "<time-step-8>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-3e5e80a2fa0183b9",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "edited"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "kind.yaml"
                      },
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-ef5255061d6f0087",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-4>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }

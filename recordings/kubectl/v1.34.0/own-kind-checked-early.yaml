format: 2
scenario: own-kind-checked-early
description: Each stack brings or changes the definition of its object's kind, so the cluster can't check the object yet. Sluiceway finds the mistakes itself, and predicts how lists are merged.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:ad31cd5d3a69b153c30eb174c41ca408d1097122132df877c6d59895248e2ee0
scenario_digest: sha256:5e719881f2085ac2164a83988569f6ba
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
    by-operator.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first}, spec: {shared: a, tags: [z], parts: [{name: foreign, size: 2}]}}
    deployed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first}, spec: {shared: a, released: a, tags: [a, b], parts: [{name: own, size: 1}, {name: dropped}]}}
    kind.yaml: |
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
                    spec:
                      type: object
                      properties:
                        tags: {type: array, items: {type: string}, x-kubernetes-list-type: set}
                        parts:
                          type: array
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items: {type: object, required: [name], properties: {name: {type: string}, size: {type: number}}}
                        shared: {type: string}
                        released: {type: string}
    lost-in-storage.yaml: |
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
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
            - name: v2
              served: true
              storage: false
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
                        colour: {type: string}
      - {apiVersion: example.com/v2, kind: Cog, metadata: {name: first}, spec: {colour: red}}
    missing-namespace.yaml: |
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
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first, namespace: missing}, spec: {size: 1}}
    new-default.yaml: |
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
                    spec:
                      type: object
                      properties:
                        tags: {type: array, items: {type: string}, x-kubernetes-list-type: set}
                        parts:
                          type: array
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items: {type: object, required: [name], properties: {name: {type: string}, size: {type: number}}}
                        shared: {type: string}
                        released: {type: string}
                        speed: {type: integer, default: 3}
                        added: {type: string}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first}, spec: {added: new, tags: [c, a], parts: [{name: new, size: 1.0}, {name: own, size: 0.50}]}}
    other-namespace.yaml: |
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
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first, namespace: other}, spec: {size: 1}}
    sluiceway.yaml: |
      stacks:
      - path: undeclared-field.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: wrong-type.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: sops-field.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: lost-in-storage.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: other-namespace.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: missing-namespace.yaml
        tool: kubectl
      - path: new-default.yaml
        tool: kubectl
        options:
          namespace: shop
    sops-field.yaml: |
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
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, sops: {mac: none}}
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
    undeclared-field.yaml: |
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
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {sise: 1}}
    wrong-type.yaml: |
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
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        size: {type: integer}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first}, spec: {size: large}}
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
    exit: 2
    stderr: &diff |
      error: resource mapping not found for name: "first" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v2"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: &get |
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    stderr: *diff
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
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      error: resource mapping not found for name: "first" namespace: "missing" from "<set>": no matches for kind "Cog" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-2
  - run: kubectl create --dry-run=client --validate=false --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server: failed to create typed patch object (shop/first; example.com/v1, Kind=Gear): .spec.added: field not declared in schema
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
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
                                                  "parts": {
                                                      "items": {
                                                          "properties": {
                                                              "name": {
                                                                  "type": "string"
                                                              },
                                                              "size": {
                                                                  "type": "number"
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
                                                  "released": {
                                                      "type": "string"
                                                  },
                                                  "shared": {
                                                      "type": "string"
                                                  },
                                                  "tags": {
                                                      "items": {
                                                          "type": "string"
                                                      },
                                                      "type": "array",
                                                      "x-kubernetes-list-type": "set"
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
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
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
                      "creationTimestamp": "<time-step-4>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:parts": {
                                          "k:{\"name\":\"dropped\"}": {
                                              ".": {},
                                              "f:name": {}
                                          },
                                          "k:{\"name\":\"own\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:size": {}
                                          }
                                      },
                                      "f:released": {},
                                      "f:shared": {},
                                      "f:tags": {
                                          "v:\"a\"": {},
                                          "v:\"b\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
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
                                      },
                                      "f:shared": {},
                                      "f:tags": {
                                          "v:\"z\"": {}
                                      }
                                  }
                              },
                              "manager": "operator",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "parts": [
                          {
                              "name": "own",
                              "size": 1
                          },
                          {
                              "name": "dropped"
                          },
                          {
                              "name": "foreign",
                              "size": 2
                          }
                      ],
                      "released": "a",
                      "shared": "a",
                      "tags": [
                          "a",
                          "b",
                          "z"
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
              "creationTimestamp": "<time-step-2>",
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
                      "time": "<time-step-2>"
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
                      "time": "<time-step-2>"
                  }
              ],
              "name": "gears.example.com",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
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
                                          "parts": {
                                              "items": {
                                                  "properties": {
                                                      "name": {
                                                          "type": "string"
                                                      },
                                                      "size": {
                                                          "type": "number"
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
                                          "released": {
                                              "type": "string"
                                          },
                                          "shared": {
                                              "type": "string"
                                          },
                                          "tags": {
                                              "items": {
                                                  "type": "string"
                                              },
                                              "type": "array",
                                              "x-kubernetes-list-type": "set"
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
                  "kind": "Gear",
                  "listKind": "GearList",
                  "plural": "gears",
                  "singular": "gear"
              },
              "conditions": [
                  {
                      "lastTransitionTime": "<time-step-2>",
                      "message": "no conflicts found",
                      "reason": "NoConflicts",
                      "status": "True",
                      "type": "NamesAccepted"
                  },
                  {
                      "lastTransitionTime": "<time-step-2>",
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
          "apiVersion": "example.com/v1",
          "kind": "Gear",
          "metadata": {
              "creationTimestamp": "<time-step-4>",
              "generation": 2,
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              "f:parts": {
                                  "k:{\"name\":\"dropped\"}": {
                                      ".": {},
                                      "f:name": {}
                                  },
                                  "k:{\"name\":\"own\"}": {
                                      ".": {},
                                      "f:name": {},
                                      "f:size": {}
                                  }
                              },
                              "f:released": {},
                              "f:shared": {},
                              "f:tags": {
                                  "v:\"a\"": {},
                                  "v:\"b\"": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-4>"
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
                              },
                              "f:shared": {},
                              "f:tags": {
                                  "v:\"z\"": {}
                              }
                          }
                      },
                      "manager": "operator",
                      "operation": "Apply",
                      "time": "<time-step-6>"
                  }
              ],
              "name": "first",
              "namespace": "shop",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-3>"
          },
          "spec": {
              "parts": [
                  {
                      "name": "own",
                      "size": 1
                  },
                  {
                      "name": "dropped"
                  },
                  {
                      "name": "foreign",
                      "size": 2
                  }
              ],
              "released": "a",
              "shared": "a",
              "tags": [
                  "a",
                  "b",
                  "z"
              ]
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com <tmp>/MERGED-2/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com
      --- <tmp>/LIVE-1/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com
      +++ <tmp>/MERGED-2/apiextensions.k8s.io.v1.CustomResourceDefinition..gears.example.com
      @@ -1,71 +1,76 @@
       apiVersion: apiextensions.k8s.io/v1
       kind: CustomResourceDefinition
       metadata:
         creationTimestamp: "<time-step-2>"
      -  generation: 1
      +  generation: 2
         name: gears.example.com
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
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
      +              added:
      +                type: string
                     parts:
                       items:
                         properties:
                           name:
                             type: string
                           size:
                             type: number
                         required:
                         - name
                         type: object
                       type: array
                       x-kubernetes-list-map-keys:
                       - name
                       x-kubernetes-list-type: map
                     released:
                       type: string
                     shared:
                       type: string
      +              speed:
      +                default: 3
      +                type: integer
                     tags:
                       items:
                         type: string
                       type: array
                       x-kubernetes-list-type: set
                   type: object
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
         - lastTransitionTime: "<time-step-2>"
           message: no conflicts found
           reason: NoConflicts
           status: "True"
           type: NamesAccepted
         - lastTransitionTime: "<time-step-2>"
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
                      "creationTimestamp": "<time-step-2>",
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
                              "time": "<time-step-2>"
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
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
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
                                                  "parts": {
                                                      "items": {
                                                          "properties": {
                                                              "name": {
                                                                  "type": "string"
                                                              },
                                                              "size": {
                                                                  "type": "number"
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
                                                  "released": {
                                                      "type": "string"
                                                  },
                                                  "shared": {
                                                      "type": "string"
                                                  },
                                                  "tags": {
                                                      "items": {
                                                          "type": "string"
                                                      },
                                                      "type": "array",
                                                      "x-kubernetes-list-type": "set"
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
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
    exit: 2
    stderr: &diff-3 |
      error: resource mapping not found for name: "first" namespace: "other" from "<set>": no matches for kind "Cog" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: *diff-3
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-4 |
      error: resource mapping not found for name: "first" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: *diff-4
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-4
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: *diff-4
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff-4
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: *diff-4
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}

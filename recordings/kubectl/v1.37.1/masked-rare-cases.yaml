format: 2
scenario: masked-rare-cases
description: Rare forms of values in the cluster's messages, where the word `hide` must reach no log, and rare sides of --values. Each key of the Gears is named after its case, and `internals` locks what is next to a secret.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:f28699bdc324068b8b766e00f86896abf11d50b3d0b4a955ee57b10dd1fd114c
scenario_digest: sha256:51912dc8b95f1a74dd5080d0bff58b52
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
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    refused:
                      type: boolean
                      x-kubernetes-validations: [{rule: 'false', message: 'go map[a:hide'}, {rule: '!self', message: 'hide]'}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: warn}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: warn}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations:
            - {expression: 'false', message: 'Invalid value: v1.Name("hide") stays'}
            - {expression: 'false', message: 'stray double quote ["hide", "hide] hide'}
            - {expression: 'false', message: 'escaped bracket ["hide"\] hide'}
            - {expression: 'false', message: 'Ignoring non-table value (hide'}
            - {expression: 'false', message: 'hide)'}
            - {expression: 'false', message: 'hide, because only a message of helm proves that the value has ended'}
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: warn}, spec: {policyName: warn, validationActions: [Warn]}}
    refused.yaml: |
      {apiVersion: example.com/v1, kind: Gear, metadata: {name: refused}, refused: true}
    sides.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: gets-data, labels: {a: b}}, stringData: {a: CANARY-secret-added}}
      - apiVersion: v1
        kind: Secret
        metadata:
          name: exported
          namespace: shop
          creationTimestamp: null
          annotations: {shown: a, kubectl.kubernetes.io/last-applied-configuration: '{"a": "CANARY-unmarked-copy"}'}
        type: 'data: is shown'
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {name: no-new-reference}
        spec:
          reordered-and-longer: [b, a, c]
          reordered-lists: [[b], [a]]
          gains-a-list: [[a], [b]]
          shifted: [{name: LOSES_VALUE}, {name: CHANGES, value: new}]
          other-secret: {secretRef: new}
          reference-in-env-only: {env: [{name: A, valueFrom: {secretKeyRef: a}}]}
          reference-elsewhere: {secretRef: a, env: [{name: A, value: $(B)}]}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: new-reference}, spec: {argument-added: {args: [a, b], secretRef: a}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: not-its-own-annotation}, spec: {kubectl.kubernetes.io/last-applied-configuration: shown}}
    sluiceway.yaml: |
      stacks:
      - path: sides.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: refused.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: warned.yaml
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
    warned.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: warned, labels: {policy: warn}}}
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      The Gear "refused" is invalid: 
      * refused: Invalid value: true: go map[a:hide
      * refused: Invalid value: true: hide]
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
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
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.new-reference <tmp>/MERGED-2/example.com.v1.Gear.shop.new-reference
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.new-reference
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.new-reference
      @@ -1,13 +1,15 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: new-reference
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         argument-added:
           args:
           - a
      +    - b
      +    secretRef: a
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.no-new-reference <tmp>/MERGED-2/example.com.v1.Gear.shop.no-new-reference
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.no-new-reference
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.no-new-reference
      @@ -1,38 +1,36 @@
       apiVersion: example.com/v1
       kind: Gear
       metadata:
         creationTimestamp: "<time-step-4>"
      -  generation: 1
      +  generation: 2
         name: no-new-reference
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         gains-a-list:
         - - a
      +  - - b
         other-secret:
      -    secretRef: old
      +    secretRef: new
         reference-elsewhere:
           env:
           - name: A
      -      value: old
      +      value: $(B)
           secretRef: a
         reference-in-env-only:
           env:
           - name: A
             valueFrom:
               secretKeyRef: a
      -    - name: REMOVED
      -      value: old
         reordered-and-longer:
      -  - a
         - b
      +  - a
      +  - c
         reordered-lists:
      -  - - a
         - - b
      +  - - a
         shifted:
      -  - name: GOES
         - name: LOSES_VALUE
      -    value: old
         - name: CHANGES
      -    value: old
      +    value: new
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.not-its-own-annotation <tmp>/MERGED-2/example.com.v1.Gear.shop.not-its-own-annotation
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.not-its-own-annotation
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.not-its-own-annotation
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-8>"
      +  generation: 1
      +  name: not-its-own-annotation
      +  namespace: shop
      +  uid: <uid-4>
      +spec:
      +  kubectl.kubernetes.io/last-applied-configuration: shown
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.exported <tmp>/MERGED-2/v1.Secret.shop.exported
      --- <tmp>/LIVE-1/v1.Secret.shop.exported
      +++ <tmp>/MERGED-2/v1.Secret.shop.exported
      @@ -1 +1,12 @@
      -null
      +apiVersion: v1
      +kind: Secret
      +metadata:
      +  annotations:
      +    kubectl.kubernetes.io/last-applied-configuration: |
      +      {"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"shown":"a"},"creationTimestamp":null,"name":"exported","namespace":"shop"},"type":"data: is shown"}
      +    shown: a
      +  creationTimestamp: "<time-step-8>"
      +  name: exported
      +  namespace: shop
      +  uid: <uid-5>
      +type: 'data: is shown'
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.gets-data <tmp>/MERGED-2/v1.Secret.shop.gets-data
      --- <tmp>/LIVE-1/v1.Secret.shop.gets-data
      +++ <tmp>/MERGED-2/v1.Secret.shop.gets-data
      @@ -1,11 +1,13 @@
       apiVersion: v1
      +data:
      +  a: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-4>"
         labels:
           a: b
         name: gets-data
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-6>
       type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Secret",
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
                      "name": "gets-data",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-6>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:gains-a-list": {},
                                      "f:other-secret": {
                                          ".": {},
                                          "f:secretRef": {}
                                      },
                                      "f:reference-elsewhere": {
                                          ".": {},
                                          "f:env": {},
                                          "f:secretRef": {}
                                      },
                                      "f:reference-in-env-only": {
                                          ".": {},
                                          "f:env": {}
                                      },
                                      "f:reordered-and-longer": {},
                                      "f:reordered-lists": {},
                                      "f:shifted": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "no-new-reference",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "gains-a-list": [
                          [
                              "a"
                          ]
                      ],
                      "other-secret": {
                          "secretRef": "old"
                      },
                      "reference-elsewhere": {
                          "env": [
                              {
                                  "name": "A",
                                  "value": "old"
                              }
                          ],
                          "secretRef": "a"
                      },
                      "reference-in-env-only": {
                          "env": [
                              {
                                  "name": "A",
                                  "valueFrom": {
                                      "secretKeyRef": "a"
                                  }
                              },
                              {
                                  "name": "REMOVED",
                                  "value": "old"
                              }
                          ]
                      },
                      "reordered-and-longer": [
                          "a",
                          "b"
                      ],
                      "reordered-lists": [
                          [
                              "a"
                          ],
                          [
                              "b"
                          ]
                      ],
                      "shifted": [
                          {
                              "name": "GOES"
                          },
                          {
                              "name": "LOSES_VALUE",
                              "value": "old"
                          },
                          {
                              "name": "CHANGES",
                              "value": "old"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "example.com/v1",
                  "kind": "Gear",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "example.com/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      ".": {},
                                      "f:argument-added": {
                                          ".": {},
                                          "f:args": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "new-reference",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "argument-added": {
                          "args": [
                              "a"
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
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.warned <tmp>/MERGED-4/v1.ConfigMap.shop.warned
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.warned
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.warned
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-8>"
      +  labels:
      +    policy: warn
      +  name: warned
      +  namespace: shop
      +  uid: <uid-7>
    stderr: |
      Warning: Validation failed for ValidatingAdmissionPolicy 'warn' with binding 'warn': Invalid value: v1.Name("hide") stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'warn' with binding 'warn': stray double quote ["hide", "hide] hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'warn' with binding 'warn': escaped bracket ["hide"\] hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'warn' with binding 'warn': Ignoring non-table value (hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'warn' with binding 'warn': hide)
      Warning: Validation failed for ValidatingAdmissionPolicy 'warn' with binding 'warn': hide, because only a message of helm proves that the value has ended
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get

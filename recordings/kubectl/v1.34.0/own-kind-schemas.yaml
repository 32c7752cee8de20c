format: 2
scenario: own-kind-schemas
description: Each stack brings the definition of its object's kind, so Sluiceway checks the object against the schema itself. Each field is named after its case, and the reasons list the wrong ones.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:87502b405d0a294435f5accf3d4de5af2334c4a5e07dc3a7a95b3e98d3dab450
scenario_digest: sha256:cd3ec06e8c83976ad479b376b8ec9151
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
    fitting/kustomization.yaml: |-
      resources: [../kind, object.yaml]
    fitting/object.yaml: |
      apiVersion: example.com/v1
      kind: Cog
      metadata: {name: fitting}
      spec: {array: [a], boolean: false, integer: 1, number: 1.5, object: {}, string: a, either: 1, parts: [null], nothing: null}
    kind/definition.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: cogs.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Cog, plural: cogs}
        versions:
          - {name: v0, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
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
                      array: {type: array, items: {type: string}}
                      boolean: {type: boolean}
                      integer: {type: integer}
                      number: {type: number}
                      object: {type: object}
                      string: {type: string}
                      either: {x-kubernetes-int-or-string: true}
                      parts: {type: array, items: {type: object, nullable: true, properties: {size: {type: integer}}}}
                      sizes: {type: object, additionalProperties: {type: integer}}
                      anything: {type: object, additionalProperties: true}
                      preserved: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {closed: {type: object}}}
                      embedded: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}
    kind/kustomization.yaml: |-
      resources: [definition.yaml]
    mistyped/kustomization.yaml: |-
      resources: [../kind, object.yaml]
    mistyped/object.yaml: |
      apiVersion: example.com/v1
      kind: Cog
      metadata: {name: mistyped}
      spec: {array: a, boolean: 1, integer: true, number: a, object: [], string: 1.5, either: a, parts: [{size: a}], sizes: {any: a}}
    sluiceway.yaml: |
      stacks:
      - path: undeclared
        tool: kubectl
        options:
          namespace: shop
      - path: mistyped
        tool: kubectl
        options:
          namespace: shop
      - path: fitting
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
    undeclared/kustomization.yaml: |-
      resources: [../kind, object.yaml]
    undeclared/object.yaml: |
      apiVersion: example.com/v1
      kind: Cog
      metadata: {name: undeclared}
      sops: {noMetadata: true}
      spec:
        kind: not embedded
        parts: [{size: 1}, {inAnItem: 1}]
        preserved: {open: 1, closed: {belowPreserved: 1}}
        embedded: {apiVersion: v1, kind: Part, metadata: {name: a}, besideMetadata: 1}
        sizes: {any: 1}
        anything: {any: 1}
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
  - run: kubectl kustomize .
    in: <root>/fitting
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: cogs.example.com
      spec:
        group: example.com
        names:
          kind: Cog
          plural: cogs
        scope: Cluster
        versions:
        - name: v0
          schema:
            openAPIV3Schema:
              type: object
          served: false
          storage: false
        - name: v1
          schema:
            openAPIV3Schema:
              properties:
                spec:
                  properties:
                    anything:
                      additionalProperties: true
                      type: object
                    array:
                      items:
                        type: string
                      type: array
                    boolean:
                      type: boolean
                    either:
                      x-kubernetes-int-or-string: true
                    embedded:
                      properties:
                        spec:
                          type: object
                      type: object
                      x-kubernetes-embedded-resource: true
                    integer:
                      type: integer
                    number:
                      type: number
                    object:
                      type: object
                    parts:
                      items:
                        nullable: true
                        properties:
                          size:
                            type: integer
                        type: object
                      type: array
                    preserved:
                      properties:
                        closed:
                          type: object
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    sizes:
                      additionalProperties:
                        type: integer
                      type: object
                    string:
                      type: string
                  type: object
              type: object
          served: true
          storage: true
      ---
      apiVersion: example.com/v1
      kind: Cog
      metadata:
        name: fitting
      spec:
        array:
        - a
        boolean: false
        either: 1
        integer: 1
        nothing: null
        number: 1.5
        object: {}
        parts:
        - null
        string: a
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/fitting
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      error: resource mapping not found for name: "fitting" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/fitting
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
    in: <root>/fitting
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
    in: <root>/fitting
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <tmp>/part.yaml
    in: <root>/fitting
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com <tmp>/MERGED-2/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      --- <tmp>/LIVE-1/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      +++ <tmp>/MERGED-2/apiextensions.k8s.io.v1.CustomResourceDefinition..cogs.example.com
      @@ -0,0 +1,84 @@
      +apiVersion: apiextensions.k8s.io/v1
      +kind: CustomResourceDefinition
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  generation: 1
      +  name: cogs.example.com
      +  uid: <uid-2>
      +spec:
      +  conversion:
      +    strategy: None
      +  group: example.com
      +  names:
      +    kind: Cog
      +    listKind: CogList
      +    plural: cogs
      +    singular: cog
      +  scope: Cluster
      +  versions:
      +  - name: v0
      +    schema:
      +      openAPIV3Schema:
      +        type: object
      +    served: false
      +    storage: false
      +  - name: v1
      +    schema:
      +      openAPIV3Schema:
      +        properties:
      +          spec:
      +            properties:
      +              anything:
      +                additionalProperties: true
      +                type: object
      +              array:
      +                items:
      +                  type: string
      +                type: array
      +              boolean:
      +                type: boolean
      +              either:
      +                x-kubernetes-int-or-string: true
      +              embedded:
      +                properties:
      +                  spec:
      +                    type: object
      +                type: object
      +                x-kubernetes-embedded-resource: true
      +              integer:
      +                type: integer
      +              number:
      +                type: number
      +              object:
      +                type: object
      +              parts:
      +                items:
      +                  nullable: true
      +                  properties:
      +                    size:
      +                      type: integer
      +                  type: object
      +                type: array
      +              preserved:
      +                properties:
      +                  closed:
      +                    type: object
      +                type: object
      +                x-kubernetes-preserve-unknown-fields: true
      +              sizes:
      +                additionalProperties:
      +                  type: integer
      +                type: object
      +              string:
      +                type: string
      +            type: object
      +        type: object
      +    served: true
      +    storage: true
      +status:
      +  acceptedNames:
      +    kind: ""
      +    plural: ""
      +  conditions: null
      +  storedVersions:
      +  - v1
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/part.yaml -f <tmp>/key.yaml
    in: <root>/fitting
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl kustomize .
    in: <root>/mistyped
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: cogs.example.com
      spec:
        group: example.com
        names:
          kind: Cog
          plural: cogs
        scope: Cluster
        versions:
        - name: v0
          schema:
            openAPIV3Schema:
              type: object
          served: false
          storage: false
        - name: v1
          schema:
            openAPIV3Schema:
              properties:
                spec:
                  properties:
                    anything:
                      additionalProperties: true
                      type: object
                    array:
                      items:
                        type: string
                      type: array
                    boolean:
                      type: boolean
                    either:
                      x-kubernetes-int-or-string: true
                    embedded:
                      properties:
                        spec:
                          type: object
                      type: object
                      x-kubernetes-embedded-resource: true
                    integer:
                      type: integer
                    number:
                      type: number
                    object:
                      type: object
                    parts:
                      items:
                        nullable: true
                        properties:
                          size:
                            type: integer
                        type: object
                      type: array
                    preserved:
                      properties:
                        closed:
                          type: object
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    sizes:
                      additionalProperties:
                        type: integer
                      type: object
                    string:
                      type: string
                  type: object
              type: object
          served: true
          storage: true
      ---
      apiVersion: example.com/v1
      kind: Cog
      metadata:
        name: mistyped
      spec:
        array: a
        boolean: 1
        either: a
        integer: true
        number: a
        object: []
        parts:
        - size: a
        sizes:
          any: a
        string: 1.5
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/mistyped
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      error: resource mapping not found for name: "mistyped" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/mistyped
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: *diff-2
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    in: <root>/mistyped
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    in: <root>/mistyped
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl kustomize .
    in: <root>/undeclared
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: cogs.example.com
      spec:
        group: example.com
        names:
          kind: Cog
          plural: cogs
        scope: Cluster
        versions:
        - name: v0
          schema:
            openAPIV3Schema:
              type: object
          served: false
          storage: false
        - name: v1
          schema:
            openAPIV3Schema:
              properties:
                spec:
                  properties:
                    anything:
                      additionalProperties: true
                      type: object
                    array:
                      items:
                        type: string
                      type: array
                    boolean:
                      type: boolean
                    either:
                      x-kubernetes-int-or-string: true
                    embedded:
                      properties:
                        spec:
                          type: object
                      type: object
                      x-kubernetes-embedded-resource: true
                    integer:
                      type: integer
                    number:
                      type: number
                    object:
                      type: object
                    parts:
                      items:
                        nullable: true
                        properties:
                          size:
                            type: integer
                        type: object
                      type: array
                    preserved:
                      properties:
                        closed:
                          type: object
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    sizes:
                      additionalProperties:
                        type: integer
                      type: object
                    string:
                      type: string
                  type: object
              type: object
          served: true
          storage: true
      ---
      apiVersion: example.com/v1
      kind: Cog
      metadata:
        name: undeclared
      sops:
        noMetadata: true
      spec:
        anything:
          any: 1
        embedded:
          apiVersion: v1
          besideMetadata: 1
          kind: Part
          metadata:
            name: a
        kind: not embedded
        parts:
        - size: 1
        - inAnItem: 1
        preserved:
          closed:
            belowPreserved: 1
          open: 1
        sizes:
          any: 1
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/undeclared
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-3 |
      error: resource mapping not found for name: "undeclared" namespace: "" from "<set>": no matches for kind "Cog" in version "example.com/v1"
      ensure CRDs are installed first
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/undeclared
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: *get
    stderr: *diff-3
  - run: kubectl create --dry-run=client --validate=false --namespace=shop --output=json -f <tmp>/alone.yaml
    in: <root>/undeclared
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *create
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    in: <root>/undeclared
    env: {KUBERC: 'off', TMPDIR: <tmp>}

format: 2
scenario: yaml-spellings
description: Values in the spellings that Go's YAML reads in its own way. The items of a list are written anew for kubectl, so the diff shows how Sluiceway read them, and the hash covers the rest.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:e08cd00353ecb07f1c5e466cef7fb34cde5cc9a4604d2f3ee9d5b3dbf9719410
scenario_digest: sha256:0fac47da7d5bac5403d198751cc0d17e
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
    kinds.yaml: |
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
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    sluiceway.yaml: |
      stacks:
      - path: spelled
        tool: kubectl
        options:
          namespace: shop
    spelled/list.yaml: |
      apiVersion: example.com/v1
      kind: GearList
      items:
        - metadata: {name: scalars}
          spec:
            words: [y, No, on, OFF, ~, Null, yep, "yes", 2001-02-03, 12:30:45]
            whole: [08, 010, 0o17, -0x1F, +0b11, 0b-11, 1_000, +5, -9223372036854775808, 9223372036854775807]
            beyond: [-9223372036854775809, +9223372036854775808, 18446744073709551616, 0x1FFFFFFFFFFFFFFFF, 1e999]
            fractions: [.5, .5_0, ._5, 1., 1e3, 2.5e-7, 1.234e17, 1e19, -1e19, 1.2.3, .e1]
            tagged: [!!str 1, !!float 2, !!float 2.5, !!int "3", !!bool yes, !!null ~, !!timestamp 2001-02-03, !own 4, ! 5]
            binary: !!binary |
              aGk
              g/w==
            # One key to a map: kubectl prints keys with digits in another order each time.
            keys: [yes: a, off: a, 0x10: a, 1.5: a, 1e6: a, 1e5: a, 0.0001: a, 0.00001: a, 3.14159265359: a]
            not-finite-keys: [1e99: a, -1e99: a, .nan: a]
            zeros: {-0.0: a, 0: b}
        - metadata: {name: only-go-reads-this}
          spec:
            escaped: &escaped ["it\'s", 'back\', "two\\", plain\'s]
            again: *escaped
            addresses: [fd00::, {"key\'s": a}]
        - metadata: {name: merges}
          spec:
            first: &first {a: first, b: first}
            second: &second {b: second, c: second}
            list-of-maps: {<<: [*first, *second]}
            key-after-merge: {<<: *first, a: own}
            merge-after-key:
              a: own
              <<: *first
            two-merges: {<<: *first, !!merge <<: *second}
            key-twice-after-merge:
              <<: *first
              a: own
              a: last
            quoted: {"<<": text}
            anchor-again: &first [later]
            alias: *first
    spelled/several.json: |
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "json"}, "spec": {"a": 1.0}}
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "json-key-twice"},
       "spec": {"a": 1,
                "a": 1e2}}
      # A comment.
    spelled/windows.yaml: "\
      \ufeff# Byte order marks, and CRLF.\r\n\
      ...\r\n\
      --- # a comment\r\n\
      \ufeffapiVersion: example.com/v1\r\n\
      kind: Gear\r\n\
      metadata: {name: windows}\r\n\
      spec:\r\n\
      \  a: 1\r\n\
      \  a: 2\r\n"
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
    in: <root>/spelled
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.json <tmp>/MERGED-2/example.com.v1.Gear.shop.json
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.json
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.json
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  generation: 1
      +  name: json
      +  namespace: shop
      +  uid: <uid-1>
      +spec:
      +  a: 1
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.json-key-twice <tmp>/MERGED-2/example.com.v1.Gear.shop.json-key-twice
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.json-key-twice
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.json-key-twice
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  generation: 1
      +  name: json-key-twice
      +  namespace: shop
      +  uid: <uid-2>
      +spec:
      +  a: 100
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.merges <tmp>/MERGED-2/example.com.v1.Gear.shop.merges
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.merges
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.merges
      @@ -0,0 +1,38 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  generation: 1
      +  name: merges
      +  namespace: shop
      +  uid: <uid-3>
      +spec:
      +  alias:
      +  - later
      +  anchor-again:
      +  - later
      +  first:
      +    a: first
      +    b: first
      +  key-after-merge:
      +    a: own
      +    b: first
      +  key-twice-after-merge:
      +    a: last
      +    b: first
      +  list-of-maps:
      +    a: first
      +    b: first
      +    c: second
      +  merge-after-key:
      +    a: first
      +    b: first
      +  quoted:
      +    <<: text
      +  second:
      +    b: second
      +    c: second
      +  two-merges:
      +    a: first
      +    b: second
      +    c: second
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.only-go-reads-this <tmp>/MERGED-2/example.com.v1.Gear.shop.only-go-reads-this
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.only-go-reads-this
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.only-go-reads-this
      @@ -0,0 +1,22 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  generation: 1
      +  name: only-go-reads-this
      +  namespace: shop
      +  uid: <uid-4>
      +spec:
      +  addresses:
      +  - 'fd00::'
      +  - key's: a
      +  again:
      +  - it's
      +  - back\
      +  - two\
      +  - plain\'s
      +  escaped:
      +  - it's
      +  - back\
      +  - two\
      +  - plain\'s
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.scalars <tmp>/MERGED-2/example.com.v1.Gear.shop.scalars
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.scalars
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.scalars
      @@ -0,0 +1,77 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  generation: 1
      +  name: scalars
      +  namespace: shop
      +  uid: <uid-5>
      +spec:
      +  beyond:
      +  - -9.223372036854776e+18
      +  - 9223372036854776000
      +  - 1.8446744073709552e+19
      +  - 0x1FFFFFFFFFFFFFFFF
      +  - 1e999
      +  binary: hi �
      +  fractions:
      +  - 0.5
      +  - 0.5
      +  - ._5
      +  - 1
      +  - 1000
      +  - 2.5e-07
      +  - 123400000000000000
      +  - 10000000000000000000
      +  - -1e+19
      +  - 1.2.3
      +  - .e1
      +  keys:
      +  - "true": a
      +  - "false": a
      +  - "16": a
      +  - "1.5": a
      +  - "1e+06": a
      +  - "100000": a
      +  - "0.0001": a
      +  - "1e-05": a
      +  - "3.1415927": a
      +  not-finite-keys:
      +  - ".inf": a
      +  - "-.inf": a
      +  - ".nan": a
      +  tagged:
      +  - "1"
      +  - 2
      +  - 2.5
      +  - 3
      +  - true
      +  - null
      +  - "2001-02-03"
      +  - "4"
      +  - "5"
      +  whole:
      +  - 8
      +  - 8
      +  - 15
      +  - -31
      +  - 3
      +  - -3
      +  - 1000
      +  - 5
      +  - -9223372036854775808
      +  - 9223372036854775807
      +  words:
      +  - true
      +  - false
      +  - true
      +  - false
      +  - null
      +  - null
      +  - yep
      +  - "yes"
      +  - "2001-02-03"
      +  - "12:30:45"
      +  zeros:
      +    "-0": a
      +    "0": b
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.windows <tmp>/MERGED-2/example.com.v1.Gear.shop.windows
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.windows
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.windows
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-6>"
      +  generation: 1
      +  name: windows
      +  namespace: shop
      +  uid: <uid-6>
      +spec:
      +  a: 2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/spelled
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-7>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- diff: diff
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/spelled
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-3/example.com.v1.Gear.shop.json <tmp>/MERGED-4/example.com.v1.Gear.shop.json
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.json
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.json
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  generation: 1
      +  name: json
      +  namespace: shop
      +  uid: <uid-8>
      +spec:
      +  a: 1
      diff -u -N <tmp>/LIVE-3/example.com.v1.Gear.shop.json-key-twice <tmp>/MERGED-4/example.com.v1.Gear.shop.json-key-twice
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.json-key-twice
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.json-key-twice
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  generation: 1
      +  name: json-key-twice
      +  namespace: shop
      +  uid: <uid-9>
      +spec:
      +  a: 100
      diff -u -N <tmp>/LIVE-3/example.com.v1.Gear.shop.merges <tmp>/MERGED-4/example.com.v1.Gear.shop.merges
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.merges
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.merges
      @@ -0,0 +1,38 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  generation: 1
      +  name: merges
      +  namespace: shop
      +  uid: <uid-10>
      +spec:
      +  alias:
      +  - later
      +  anchor-again:
      +  - later
      +  first:
      +    a: first
      +    b: first
      +  key-after-merge:
      +    a: own
      +    b: first
      +  key-twice-after-merge:
      +    a: last
      +    b: first
      +  list-of-maps:
      +    a: first
      +    b: first
      +    c: second
      +  merge-after-key:
      +    a: first
      +    b: first
      +  quoted:
      +    <<: text
      +  second:
      +    b: second
      +    c: second
      +  two-merges:
      +    a: first
      +    b: second
      +    c: second
      diff -u -N <tmp>/LIVE-3/example.com.v1.Gear.shop.only-go-reads-this <tmp>/MERGED-4/example.com.v1.Gear.shop.only-go-reads-this
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.only-go-reads-this
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.only-go-reads-this
      @@ -0,0 +1,22 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  generation: 1
      +  name: only-go-reads-this
      +  namespace: shop
      +  uid: <uid-11>
      +spec:
      +  addresses:
      +  - 'fd00::'
      +  - key's: a
      +  again:
      +  - it's
      +  - back\
      +  - two\
      +  - plain\'s
      +  escaped:
      +  - it's
      +  - back\
      +  - two\
      +  - plain\'s
      diff -u -N <tmp>/LIVE-3/example.com.v1.Gear.shop.scalars <tmp>/MERGED-4/example.com.v1.Gear.shop.scalars
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.scalars
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.scalars
      @@ -0,0 +1,77 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  generation: 1
      +  name: scalars
      +  namespace: shop
      +  uid: <uid-12>
      +spec:
      +  beyond:
      +  - -9.223372036854776e+18
      +  - 9223372036854776000
      +  - 1.8446744073709552e+19
      +  - 0x1FFFFFFFFFFFFFFFF
      +  - 1e999
      +  binary: hi �
      +  fractions:
      +  - 0.5
      +  - 0.5
      +  - ._5
      +  - 1
      +  - 1000
      +  - 2.5e-07
      +  - 123400000000000000
      +  - 10000000000000000000
      +  - -1e+19
      +  - 1.2.3
      +  - .e1
      +  keys:
      +  - "true": a
      +  - "false": a
      +  - "16": a
      +  - "1.5": a
      +  - "1e+06": a
      +  - "100000": a
      +  - "0.0001": a
      +  - "1e-05": a
      +  - "3.1415927": a
      +  not-finite-keys:
      +  - ".inf": a
      +  - "-.inf": a
      +  - ".nan": a
      +  tagged:
      +  - "1"
      +  - 2
      +  - 2.5
      +  - 3
      +  - true
      +  - null
      +  - "2001-02-03"
      +  - "4"
      +  - "5"
      +  whole:
      +  - 8
      +  - 8
      +  - 15
      +  - -31
      +  - 3
      +  - -3
      +  - 1000
      +  - 5
      +  - -9223372036854775808
      +  - 9223372036854775807
      +  words:
      +  - true
      +  - false
      +  - true
      +  - false
      +  - null
      +  - null
      +  - yep
      +  - "yes"
      +  - "2001-02-03"
      +  - "12:30:45"
      +  zeros:
      +    "-0": a
      +    "0": b
      diff -u -N <tmp>/LIVE-3/example.com.v1.Gear.shop.windows <tmp>/MERGED-4/example.com.v1.Gear.shop.windows
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.windows
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.windows
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-7>"
      +  generation: 1
      +  name: windows
      +  namespace: shop
      +  uid: <uid-13>
      +spec:
      +  a: 2

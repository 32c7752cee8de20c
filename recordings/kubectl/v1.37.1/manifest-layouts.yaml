format: 2
scenario: manifest-layouts
description: Files and kustomizations in the layouts that are accepted, stacks without manifests, and values that the diff prints in each of YAML's styles. The inputs show what kubectl is given.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:f76cbf643891c43007ca33daafe6a2db375282844b839687f315bcd6aa08d668
scenario_digest: sha256:11ecce35c77f75cbc90c8c19116d009b
steps:
- preview: preview
  files:
    '.gitmodules': |
      [submodule "module"]
        path = vendor/module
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
    base/Kustomization: |-
      resources: [a.yaml]
      commonAnnotations: {here: ., outside: ../.., empty: '', assigned: a=}
    base/a.yaml: "\
      \ufeff# A comment.\r\n\
      ---\r\n\
      apiVersion: v1\r\n\
      kind: ConfigMap\r\n\
      metadata: {name: base}\r\n\
      ---\r\n"
    empty/comments/a.yaml: |-
      # Nothing yet.
    empty/kustomization/kustomization.yml: |-
      resources: []
    empty/nested/below/a.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: below}}
    files/deep.json: |-
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "deep"}, "data": [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]}
    files/styles.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: scalars}, spec: {same: a, word: b, number: 1.5, flag: false, quoted: 1, spaced: a c, new: a, to-null: null, colon: 'a: c'}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: blocks}, spec: {same: {a: {b: c}}, nested: {same: a, deep: {same: a, changed: b}}, to-map: {a: b}, to-word: a, to-empty: {}, list: [a, {b: d}, [e]], same-list: [a], new: {a: {b: c}}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: texts}, spec: {lines: "a\n\n--- c\n+++ c\nkey: d\n", indented: " a\nc", same: "a\n- b\n", folded: 'a long line that kubectl folds, because it has more than eighty characters, and yet more'}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: odd-keys}, spec: {word: {'yes': b, same: a}, spaced: {a b: b, same: a}, second: {a: a, b c: b}, dash: {a: a, '-b': b}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: odd-break}, spec: {same: "a\u2028b", changed: b}}
    files/twice.yaml: |
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: twice}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: twice, namespace: default}, data: {a: b}}
    layouts/1-first.json: |2
       
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "json"}}  # kept
      ...
    layouts/2-empty.yaml: ''
    layouts/3-separators.yml: |-
      # Only a comment.
      ---   
      ---	# spaced 
      # before
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: separators}
      ---
      # after
    layouts/4-lists.json: |
      {"apiVersion": "v1", "kind": "List", "items": []}
      {"apiVersion": "v1", "kind": "ConfigMapList", "items": [
        {"metadata": {"name": "typed"}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "own-kind"}}]}
    layouts/5-twice.json: |
      ---
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "twice"},
       "data": {"a": "\ud83d\ude00", "a": "b"}}
    layouts/6-breaks.yaml: "\
      ---\n\
      {\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"read-as-yaml\"}, \"data\": {\"a\": \"b\u0085c\"}}\n"
    layouts/7-breaks.json: "\
      {\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"read-as-json\"}, \"data\": {\"a\": \"b\u0085c\"}}\n"
    layouts/8-mark-in-value.yaml: "\
      apiVersion: v1\rkind: ConfigMap\r\r\n\
      metadata: {name: mark-in-value}\n\
      data: {a: \"b\ufeffc\"}\n"
    layouts/README.txt: |-
      Not a manifest.
    layouts/directory.yaml/not-read.yaml: |-
      Not a manifest.
    overlays/broken-kustomization/kustomization.yaml: |
      namePrefix: a-
      resources: [a.yaml
    overlays/directive/a.yaml: |
      kind: a
      %YAML 1.1
      kind: b
    overlays/directive/kustomization.yaml: |-
      resources: [a.yaml]
    overlays/document-end/a.yaml: |
      kind: a
      ...
      kind: b
    overlays/document-end/kustomization.yaml: |-
      validators: [a.yaml]
    overlays/false-space/a.yaml: |
      kind: a
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
    overlays/false-space/kustomization.yaml: |-
      resources: [a.yaml]
    overlays/indented/kustomization.yaml: |2
        namePrefix: a-
      resources: [a.yaml]
    overlays/literal-as-file/kustomization.yaml: |
      # kustomize quotes the entries in its error. A path may be shown.
      secretGenerator:
        - name: a
          Files: [password=CANARY-credentials-as-file, key=keys/missing, missing]
    overlays/marked-piece/a.yaml: "\
      kind: a\r\n\
      ---\r\n\
      \ufeff  kind: b\r\n\
      more: c\r\n"
    overlays/marked-piece/kustomization.yaml: |-
      generators: [a.yaml]
    overlays/missing-base/kustomization.yaml: |-
      resources: [../../gone, ../missing-base/.]
      configMapGenerator: [{name: a, files: [key=../../shared/a.txt]}]
    overlays/reads/empty.yaml: |
      ---
      # Nothing.
      ---
    overlays/reads/kustomization.yaml: |
      resources: [../../base, ../../base/../shared, empty.yaml]
      configMapGenerator: [{name: local, files: [key=local.txt], options: {disableNameSuffixHash: true}}]
      patches:
        - patch: |
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: base, labels: {a: b}}
    overlays/reads/local.txt: |-
      a
    shared/a.txt: |-
      a
    shared/kustomization.yaml: |-
      configMapGenerator: [{name: shared, files: [key=a.txt]}]
    sluiceway.yaml: |
      stacks:
      - path: .
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
      - path: layouts
        tool: kubectl
        options:
          namespace: shop
          concurrency: 3
      - path: tree
        tool: kubectl
        options:
          namespace: shop
          recursive: true
      - path: files/styles.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: empty/missing
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
      - path: empty/nested
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
          prune: true
      - path: empty/comments
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
      - path: empty/kustomization
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
      - path: vendor/module
        tool: kubectl
        options:
          namespace: shop
          allowEmpty: true
      - path: files/twice.yaml
        tool: kubectl
      - path: files/deep.json
        tool: kubectl
      - path: overlays/reads
        tool: kubectl
        options:
          namespace: shop
      - path: overlays/missing-base
        tool: kubectl
      - path: overlays/literal-as-file
        tool: kubectl
      - path: overlays/false-space
        tool: kubectl
      - path: overlays/broken-kustomization
        tool: kubectl
      - path: overlays/marked-piece
        tool: kubectl
      - path: overlays/document-end
        tool: kubectl
      - path: overlays/directive
        tool: kubectl
      - path: overlays/indented
        tool: kubectl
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
    tree/a.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: second}}
    tree/a/README.txt: |-
      Not a manifest.
    tree/a/z.yml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: first}}
    tree/b.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: third}}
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
  - run: kubectl kustomize .
    in: <root>/empty/kustomization
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmap sluiceway-f5c1cbd37d026e14 --namespace=shop --ignore-not-found --output=json
    in: <root>/empty/nested
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/empty/nested
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-f5c1cbd37d026e14 <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-f5c1cbd37d026e14
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.sluiceway-f5c1cbd37d026e14
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.sluiceway-f5c1cbd37d026e14
      @@ -0,0 +1,14 @@
      +apiVersion: v1
      +data:
      +  objects: ""
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: empty/nested
      +  creationTimestamp: "<time-step-46>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-f5c1cbd37d026e14
      +  namespace: shop
      +  resourceVersion: "<resource-version-1>"
      +  uid: <uid-1>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/empty/nested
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/files
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: "\
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.blocks <tmp>/MERGED-4/example.com.v1.Gear.shop.blocks\n\
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.blocks\n\
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.blocks\n\
      @@ -1,29 +1,31 @@\n\
      \ apiVersion: example.com/v1\n\
      \ kind: Gear\n\
      \ metadata:\n\
      \   creationTimestamp: \"<time-step-4>\"\n\
      -  generation: 1\n\
      +  generation: 2\n\
      \   name: blocks\n\
      \   namespace: shop\n\
      \   resourceVersion: \"<resource-version-3>\"\n\
      \   uid: <uid-3>\n\
      \ spec:\n\
      \   list:\n\
      \   - a\n\
      -  - b: c\n\
      -  - - d\n\
      +  - b: d\n\
      +  - - e\n\
      \   nested:\n\
      \     deep:\n\
      -      changed: a\n\
      +      changed: b\n\
      \       same: a\n\
      \     same: a\n\
      +  new:\n\
      +    a:\n\
      +      b: c\n\
      \   same:\n\
      \     a:\n\
      \       b: c\n\
      \   same-list:\n\
      \   - a\n\
      -  to-empty:\n\
      -    a: b\n\
      -  to-map: a\n\
      -  to-word:\n\
      +  to-empty: null\n\
      +  to-map:\n\
      \     a: b\n\
      +  to-word: a\n\
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.odd-break <tmp>/MERGED-4/example.com.v1.Gear.shop.odd-break\n\
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.odd-break\n\
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.odd-break\n\
      @@ -1,12 +1,12 @@\n\
      \ apiVersion: example.com/v1\n\
      \ kind: Gear\n\
      \ metadata:\n\
      \   creationTimestamp: \"<time-step-4>\"\n\
      -  generation: 1\n\
      +  generation: 2\n\
      \   name: odd-break\n\
      \   namespace: shop\n\
      \   resourceVersion: \"<resource-version-4>\"\n\
      \   uid: <uid-4>\n\
      \ spec:\n\
      -  changed: a\n\
      +  changed: b\n\
      \   same: 'a\u2028    b'\n\
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.odd-keys <tmp>/MERGED-4/example.com.v1.Gear.shop.odd-keys\n\
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.odd-keys\n\
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.odd-keys\n\
      @@ -1,22 +1,22 @@\n\
      \ apiVersion: example.com/v1\n\
      \ kind: Gear\n\
      \ metadata:\n\
      \   creationTimestamp: \"<time-step-4>\"\n\
      -  generation: 1\n\
      +  generation: 2\n\
      \   name: odd-keys\n\
      \   namespace: shop\n\
      \   resourceVersion: \"<resource-version-5>\"\n\
      \   uid: <uid-5>\n\
      \ spec:\n\
      \   dash:\n\
      -    -b: a\n\
      +    -b: b\n\
      \     a: a\n\
      \   second:\n\
      \     a: a\n\
      -    b c: a\n\
      +    b c: b\n\
      \   spaced:\n\
      -    a b: a\n\
      +    a b: b\n\
      \     same: a\n\
      \   word:\n\
      \     same: a\n\
      -    \"yes\": a\n\
      +    \"yes\": b\n\
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.scalars <tmp>/MERGED-4/example.com.v1.Gear.shop.scalars\n\
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.scalars\n\
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.scalars\n\
      @@ -1,19 +1,19 @@\n\
      \ apiVersion: example.com/v1\n\
      \ kind: Gear\n\
      \ metadata:\n\
      \   creationTimestamp: \"<time-step-4>\"\n\
      -  generation: 1\n\
      +  generation: 2\n\
      \   name: scalars\n\
      \   namespace: shop\n\
      \   resourceVersion: \"<resource-version-6>\"\n\
      \   uid: <uid-6>\n\
      \ spec:\n\
      -  colon: 'a: b'\n\
      -  flag: true\n\
      -  gone: a\n\
      -  number: 1\n\
      -  quoted: \"1\"\n\
      +  colon: 'a: c'\n\
      +  flag: false\n\
      +  new: a\n\
      +  number: 1.5\n\
      +  quoted: 1\n\
      \   same: a\n\
      -  spaced: a b\n\
      -  to-null: a\n\
      -  word: a\n\
      +  spaced: a c\n\
      +  to-null: null\n\
      +  word: b\n\
      diff -N -U1000000 <tmp>/LIVE-3/example.com.v1.Gear.shop.texts <tmp>/MERGED-4/example.com.v1.Gear.shop.texts\n\
      --- <tmp>/LIVE-3/example.com.v1.Gear.shop.texts\n\
      +++ <tmp>/MERGED-4/example.com.v1.Gear.shop.texts\n\
      @@ -1,24 +1,24 @@\n\
      \ apiVersion: example.com/v1\n\
      \ kind: Gear\n\
      \ metadata:\n\
      \   creationTimestamp: \"<time-step-4>\"\n\
      -  generation: 1\n\
      +  generation: 2\n\
      \   name: texts\n\
      \   namespace: shop\n\
      \   resourceVersion: \"<resource-version-7>\"\n\
      \   uid: <uid-7>\n\
      \ spec:\n\
      \   folded: a long line that kubectl folds, because it has more than eighty characters,\n\
      -    and some more\n\
      +    and yet more\n\
      \   indented: |2-\n\
      \      a\n\
      -    b\n\
      +    c\n\
      \   lines: |\n\
      \     a\n\
      \ \n\
      -    --- b\n\
      +    --- c\n\
      \     +++ c\n\
      \     key: d\n\
      \   same: |\n\
      \     a\n\
      \     - b\n"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/files
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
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
                                      "f:colon": {},
                                      "f:flag": {},
                                      "f:gone": {},
                                      "f:number": {},
                                      "f:quoted": {},
                                      "f:same": {},
                                      "f:spaced": {},
                                      "f:to-null": {},
                                      "f:word": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "scalars",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "colon": "a: b",
                      "flag": true,
                      "gone": "a",
                      "number": 1,
                      "quoted": "1",
                      "same": "a",
                      "spaced": "a b",
                      "to-null": "a",
                      "word": "a"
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
                                      "f:list": {},
                                      "f:nested": {
                                          ".": {},
                                          "f:deep": {
                                              ".": {},
                                              "f:changed": {},
                                              "f:same": {}
                                          },
                                          "f:same": {}
                                      },
                                      "f:same": {
                                          ".": {},
                                          "f:a": {
                                              ".": {},
                                              "f:b": {}
                                          }
                                      },
                                      "f:same-list": {},
                                      "f:to-empty": {
                                          ".": {},
                                          "f:a": {}
                                      },
                                      "f:to-map": {},
                                      "f:to-word": {
                                          ".": {},
                                          "f:a": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "blocks",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "list": [
                          "a",
                          {
                              "b": "c"
                          },
                          [
                              "d"
                          ]
                      ],
                      "nested": {
                          "deep": {
                              "changed": "a",
                              "same": "a"
                          },
                          "same": "a"
                      },
                      "same": {
                          "a": {
                              "b": "c"
                          }
                      },
                      "same-list": [
                          "a"
                      ],
                      "to-empty": {
                          "a": "b"
                      },
                      "to-map": "a",
                      "to-word": {
                          "a": "b"
                      }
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
                                      "f:folded": {},
                                      "f:indented": {},
                                      "f:lines": {},
                                      "f:same": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "texts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "folded": "a long line that kubectl folds, because it has more than eighty characters, and some more",
                      "indented": " a\nb",
                      "lines": "a\n\n--- b\n+++ c\nkey: d\n",
                      "same": "a\n- b\n"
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
                                      "f:dash": {
                                          ".": {},
                                          "f:-b": {},
                                          "f:a": {}
                                      },
                                      "f:second": {
                                          ".": {},
                                          "f:a": {},
                                          "f:b c": {}
                                      },
                                      "f:spaced": {
                                          ".": {},
                                          "f:a b": {},
                                          "f:same": {}
                                      },
                                      "f:word": {
                                          ".": {},
                                          "f:same": {},
                                          "f:yes": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "odd-keys",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "dash": {
                          "-b": "a",
                          "a": "a"
                      },
                      "second": {
                          "a": "a",
                          "b c": "a"
                      },
                      "spaced": {
                          "a b": "a",
                          "same": "a"
                      },
                      "word": {
                          "same": "a",
                          "yes": "a"
                      }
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
                                      "f:changed": {},
                                      "f:same": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "odd-break",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "changed": "a",
                      "same": "a\u2028b"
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
  - run: kubectl diff --server-side -f <set>
    in: <root>/files
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.twice <tmp>/MERGED-6/v1.ConfigMap.default.twice
      --- <tmp>/LIVE-5/v1.ConfigMap.default.twice
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.twice
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: twice
      +  namespace: default
      +  uid: <uid-8>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/files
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
  - run: kubectl diff --server-side --namespace=shop --concurrency=3 -f <tmp>/parts
    in: <root>/layouts
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.json <tmp>/MERGED-8/v1.ConfigMap.shop.json
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.json
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.json
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: json
      +  namespace: shop
      +  uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.mark-in-value <tmp>/MERGED-8/v1.ConfigMap.shop.mark-in-value
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.mark-in-value
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.mark-in-value
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: "b\uFEFFc"
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: mark-in-value
      +  namespace: shop
      +  uid: <uid-11>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.read-as-json <tmp>/MERGED-8/v1.ConfigMap.shop.read-as-json
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.read-as-json
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.read-as-json
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b c
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: read-as-json
      +  namespace: shop
      +  uid: <uid-12>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.read-as-yaml <tmp>/MERGED-8/v1.ConfigMap.shop.read-as-yaml
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.read-as-yaml
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.read-as-yaml
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b c
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: read-as-yaml
      +  namespace: shop
      +  uid: <uid-13>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.separators <tmp>/MERGED-8/v1.ConfigMap.shop.separators
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.separators
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.separators
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: separators
      +  namespace: shop
      +  uid: <uid-14>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.twice <tmp>/MERGED-8/v1.ConfigMap.shop.twice
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.twice
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.twice
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: twice
      +  namespace: shop
      +  uid: <uid-15>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.typed <tmp>/MERGED-8/v1.ConfigMap.shop.typed
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.typed
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.typed
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: typed
      +  namespace: shop
      +  uid: <uid-16>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ServiceAccount.shop.own-kind <tmp>/MERGED-8/v1.ServiceAccount.shop.own-kind
      --- <tmp>/LIVE-7/v1.ServiceAccount.shop.own-kind
      +++ <tmp>/MERGED-8/v1.ServiceAccount.shop.own-kind
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ServiceAccount
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: own-kind
      +  namespace: shop
      +  uid: <uid-17>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/layouts
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl kustomize .
    in: <root>/overlays/broken-kustomization
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: invalid Kustomization: yaml: line 2: did not find expected ',' or ']'
  - run: kubectl kustomize .
    in: <root>/overlays/false-space
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'a.yaml': missing metadata.name in object {{ a} {{ } map[] map[]}}': must build at directory: '<root>/overlays/false-space/a.yaml': file is not directory
  - run: kubectl kustomize .
    in: <root>/overlays/literal-as-file
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: loading KV pairs: file sources: [password=CANARY-credentials-as-file key=keys/missing missing]: evalsymlink failure on '<root>/overlays/literal-as-file/CANARY-credentials-as-file' : lstat <root>/overlays/literal-as-file/CANARY-credentials-as-file: no such file or directory
  - run: kubectl kustomize .
    in: <root>/overlays/missing-base
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from '../../gone': evalsymlink failure on '<root>/gone' : lstat <root>/gone: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '<root>/gone' : lstat <root>/gone: no such file or directory
  - run: kubectl kustomize .
    in: <root>/overlays/reads
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          assigned: a=
          empty: ""
          here: .
          outside: ../..
        labels:
          a: b
        name: base
      ---
      apiVersion: v1
      data:
        key: a
      kind: ConfigMap
      metadata:
        name: local
      ---
      apiVersion: v1
      data:
        key: a
      kind: ConfigMap
      metadata:
        name: shared-9c89c5gcbm
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/overlays/reads
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.base <tmp>/MERGED-10/v1.ConfigMap.shop.base
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.base
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.base
      @@ -0,0 +1,14 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    assigned: a=
      +    empty: ""
      +    here: .
      +    outside: ../..
      +  creationTimestamp: "<time-step-46>"
      +  labels:
      +    a: b
      +  name: base
      +  namespace: shop
      +  uid: <uid-18>
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.local <tmp>/MERGED-10/v1.ConfigMap.shop.local
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.local
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.local
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  key: a
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: local
      +  namespace: shop
      +  uid: <uid-19>
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.shared-9c89c5gcbm <tmp>/MERGED-10/v1.ConfigMap.shop.shared-9c89c5gcbm
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.shared-9c89c5gcbm
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.shared-9c89c5gcbm
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  key: a
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: shared-9c89c5gcbm
      +  namespace: shop
      +  uid: <uid-20>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/overlays/reads
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/tree
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.first <tmp>/MERGED-12/v1.ConfigMap.shop.first
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.first
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.first
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: first
      +  namespace: shop
      +  uid: <uid-21>
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.second <tmp>/MERGED-12/v1.ConfigMap.shop.second
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.second
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.second
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: second
      +  namespace: shop
      +  uid: <uid-22>
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.third <tmp>/MERGED-12/v1.ConfigMap.shop.third
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.third
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.third
      @@ -0,0 +1,7 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-46>"
      +  name: third
      +  namespace: shop
      +  uid: <uid-23>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tree
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
- diff: diff
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version

format: 2
scenario: refused-manifests
description: Each stack has a file that kubectl or kustomize would refuse, or read only in part. Its name says how.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:094390d82b2db41e5488c04fe89eaa7bcad15977320df1c426a8b97204a13fc4
scenario_digest: sha256:38b7ef54d050f424c851e26afcf39899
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
    files/alias-bomb.yaml: |
      a: &a [x, x, x, x, x, x, x, x]
      b: &b [*a, *a, *a, *a, *a, *a, *a, *a]
      c: &c [*b, *b, *b, *b, *b, *b, *b, *b]
      d: &d [*c, *c, *c, *c, *c, *c, *c, *c]
    files/alias-in-its-anchor.yaml: |
      kind: a
      spec: &loop [*loop]
    files/bad-binary.yaml: |
      kind: a
      size: !!binary a*b=
    files/bad-indentation.yaml: |
      # one
      ---
      kind: a
      metadata:
          name: a
        labels: {}
    files/comma-after-tag.yaml: |
      kind: a
      size: [!!str, b]
    files/control-character.yaml: "\
      # one\n\
      kind: \u0001\n"
    files/control-in-separator.yaml: "\
      # one\n\
      --- # \u0001\n"
    files/directive.yaml: |
      # one
      %YAML 1.1
      ---
      kind: a
    files/empty-list.yaml: |
      apiVersion: v1
      kind: List
      metadata: {name: a}
      items: []
    files/end-before-start.yaml: |
      # one
      ...
      kind: a
    files/false-space.yaml: |
      # one
      ---
      metadata:
        name: a
    files/generated-name.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {generateName: a-}
    files/hidden-separator.yaml: "\
      # one\n\
      kind: a\u0085---\n\
      kind: b\n"
    files/huge-key.yaml: |
      kind: a
      9223372036854775808: c
    files/infinity.yaml: |
      kind: a
      size: -.inf
    files/item-no-object.yaml: |
      apiVersion: v1
      kind: List
      items: [word]
    files/items-empty.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      items: []
    files/items-no-list.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      items: word
    files/joined-files.yaml: "\
      kind: a\n\
      \ufeffkind: b\n"
    files/lfs-pointer.yaml: |
      version https://git-lfs.github.com/spec/v1
      oid sha256:4d7a
      size 12
    files/list-as-key.yaml: |
      kind: a
      [b]: c
    files/list-in-list.yaml: |
      apiVersion: v1
      kind: List
      items: [{items: []}]
    files/list-without-kind.yaml: |
      apiVersion: v1
      items: [{kind: a}]
    files/list-without-version.yaml: |
      kind: List
      items: [{kind: a}]
    files/merge-conflict.yaml: |
      # one
      ---
      <<<<<<< HEAD
    files/merged-scalar.yaml: |
      kind: a
      <<: [word]
    files/nan-keys.yaml: |
      .nan: a
      .NaN: b
    files/no-kind.yaml: |
      apiVersion: v1
      metadata: {name: a}
    files/no-name.yaml: |
      apiVersion: v1
      kind: ConfigMap
    files/no-version.yaml: |
      kind: ConfigMap
      metadata: {name: a, generateName: a-}
    files/nul-byte.yaml: "\
      # one\n\
      kind: \u0000\n"
    files/null-as-key.yaml: |
      kind: a
      ~: c
    files/number-and-text-key.yaml: |
      1: a
      '1': b
    files/odd-break-in-separator.yaml: "\
      # one\n\
      --- # two\u2028kind: a\n"
    files/only-a-word.yaml: |
      # one
      ---
      word
    files/template.yaml: |
      # one
      ---
      kind: a
      metadata:
        name: {{ .Values.name }}
    files/text-after-end.yaml: |
      # one
      ---
      kind: a
      ...
      kind: b
    files/text-after-json.yaml: |
      ---
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}

      more
    files/text-after-separator.yaml: |
      # one
      --- kind: a
    files/too-deep.yaml: |
      kind: a
      spec: [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]
    files/twice-by-namespace.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, namespace: shop}
    files/twice-in-json.yaml: |
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}

      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
    files/twice.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      ---
      # again
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
    files/undefined-alias.yaml: |
      kind: a
      password: *CANARY-credentials
    files/wrong-tag.yaml: |
      kind: a
      size: !!int many
    files/zero-keys.yaml: |
      0.0: a
      -0.0: b
    overlays/ambiguous-keys/kustomization.yaml: |
      1: a
      '1': b
    overlays/ended-early/base/a.yaml: |
      kind: a
      ---
        kind: b
      metadata: {}
    overlays/ended-early/base/kustomization.yaml: |
      components: [.., a.yaml]
    overlays/ended-early/kustomization.yaml: |
      bases: [base]
    overlays/lone-cr/a.yaml: "\
      kind: a\r---\rkind: b\r"
    overlays/lone-cr/kustomization.yaml: |
      resources: [a.yaml]
    overlays/not-yaml/a.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      ---
      kind: a
       name: b
    overlays/not-yaml/kustomization.yaml: |
      resources: [a.yaml]
    overlays/odd-break/a.yaml: "\
      kind: a\n\
      --- # b\u2028kind: b\n"
    overlays/odd-break/kustomization.yaml: |
      Resources: [../lone-cr/kustomization.yaml, a.yaml]
    overlays/outside-the-repo/kustomization.yaml: |
      transformers: ['', ../../..]
    overlays/two-kustomizations/kustomization.yaml: |
      namePrefix: a-
      ---
      resources: [a.yaml]
    sluiceway.yaml: |
      stacks:
      - path: files/nul-byte.yaml
        tool: kubectl
      - path: files/control-character.yaml
        tool: kubectl
      - path: files/text-after-separator.yaml
        tool: kubectl
      - path: files/odd-break-in-separator.yaml
        tool: kubectl
      - path: files/control-in-separator.yaml
        tool: kubectl
      - path: files/hidden-separator.yaml
        tool: kubectl
      - path: files/joined-files.yaml
        tool: kubectl
      - path: files/false-space.yaml
        tool: kubectl
      - path: files/text-after-json.yaml
        tool: kubectl
      - path: files/text-after-end.yaml
        tool: kubectl
      - path: files/end-before-start.yaml
        tool: kubectl
      - path: files/directive.yaml
        tool: kubectl
      - path: files/bad-indentation.yaml
        tool: kubectl
      - path: files/template.yaml
        tool: kubectl
      - path: files/merge-conflict.yaml
        tool: kubectl
      - path: files/lfs-pointer.yaml
        tool: kubectl
      - path: files/only-a-word.yaml
        tool: kubectl
      - path: files/undefined-alias.yaml
        tool: kubectl
      - path: files/alias-in-its-anchor.yaml
        tool: kubectl
      - path: files/alias-bomb.yaml
        tool: kubectl
      - path: files/too-deep.yaml
        tool: kubectl
      - path: files/merged-scalar.yaml
        tool: kubectl
      - path: files/list-as-key.yaml
        tool: kubectl
      - path: files/null-as-key.yaml
        tool: kubectl
      - path: files/huge-key.yaml
        tool: kubectl
      - path: files/number-and-text-key.yaml
        tool: kubectl
      - path: files/nan-keys.yaml
        tool: kubectl
      - path: files/zero-keys.yaml
        tool: kubectl
      - path: files/infinity.yaml
        tool: kubectl
      - path: files/wrong-tag.yaml
        tool: kubectl
      - path: files/bad-binary.yaml
        tool: kubectl
      - path: files/comma-after-tag.yaml
        tool: kubectl
      - path: files/items-no-list.yaml
        tool: kubectl
      - path: files/items-empty.yaml
        tool: kubectl
      - path: files/list-without-kind.yaml
        tool: kubectl
      - path: files/list-without-version.yaml
        tool: kubectl
      - path: files/item-no-object.yaml
        tool: kubectl
      - path: files/list-in-list.yaml
        tool: kubectl
      - path: files/empty-list.yaml
        tool: kubectl
      - path: files/twice.yaml
        tool: kubectl
      - path: files/twice-in-json.yaml
        tool: kubectl
      - path: files/twice-by-namespace.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: files/no-name.yaml
        tool: kubectl
      - path: files/no-kind.yaml
        tool: kubectl
      - path: files/no-version.yaml
        tool: kubectl
      - path: files/generated-name.yaml
        tool: kubectl
      - path: overlays/lone-cr
        tool: kubectl
      - path: overlays/odd-break
        tool: kubectl
      - path: overlays/two-kustomizations
        tool: kubectl
      - path: overlays/ended-early
        tool: kubectl
      - path: overlays/outside-the-repo
        tool: kubectl
      - path: overlays/ambiguous-keys
        tool: kubectl
      - path: overlays/not-yaml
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
    in: <root>/overlays/not-yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulating resources from 'a.yaml': MalformedYAMLError: yaml: line 2: mapping values are not allowed in this context in File: a.yaml

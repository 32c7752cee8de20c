format: 2
scenario: kubeconfig-files
description: The context on a row is read from the job's kubeconfig files, which here lie beside each stack. The manifests are refused, or kubectl can't use the kubeconfig and quotes a password, so no command reaches a server.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:e783162ce4e513bfa170598d48be4cc88d9b4c12fff65ef10e47a0e16983cd30
scenario_digest: sha256:c0436a43c4eebcf0b4b6d6f17cbc2004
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
    as-kubectl-writes-it/first: |
      kind: Config
      current-context: plain
      users: []
    as-kubectl-writes-it/refused.yaml: |-
      word
    first-file-is-a-directory/first/file: |
      a
    first-file-is-a-directory/refused.yaml: |-
      word
    first-file-is-a-directory/second: |
      current-context: second
    first-file-is-a-list/first: |
      [a]
    first-file-is-a-list/refused.yaml: |-
      word
    first-file-is-a-list/second: |
      current-context: second
    first-file-is-no-yaml/first: |
      [a
    first-file-is-no-yaml/refused.yaml: |-
      word
    first-file-is-no-yaml/second: |
      current-context: second
    first-file-missing/refused.yaml: |-
      word
    first-file-missing/second: |
      current-context: second
    first-file-sets-a-list/first: |
      current-context: [a]
    first-file-sets-a-list/refused.yaml: |-
      word
    first-file-sets-a-list/second: |
      current-context: second
    first-file-sets-none/first: |
      current-context: ''
    first-file-sets-none/refused.yaml: |-
      word
    first-file-sets-none/second: |
      current-context: second
    first-file-sets-null/first: |
      current-context: null
    first-file-sets-null/refused.yaml: |-
      word
    first-file-sets-null/second: |
      current-context: second
    first-file-wins/first: |
      current-context: first
    first-file-wins/refused.yaml: |-
      word
    first-file-wins/second: |
      current-context: second
    in-a-second-document/first: |
      kind: Config
      ---
      current-context: dropped
    in-a-second-document/refused.yaml: |-
      word
    json-that-is-no-yaml/first: |
      {"current-context": "json", "a": "\ud83d\ude00"}
    json-that-is-no-yaml/refused.yaml: |-
      word
    key-twice/first: |
      current-context: earlier
      kind: Config
      current-context: later
    key-twice/refused.yaml: |-
      word
    no-file/refused.yaml: |-
      word
    password-as-alias/first: |
      users: [{name: a, user: {password: *CANARY-credentials}}]
    password-as-alias/object.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
    password-as-key/first: |
      users: [{name: a, user: {password: {{CANARY-credentials}}}}]
    password-as-key/object.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
    password-in-proxy/first: |
      clusters: [{name: a, cluster: {server: 'https://name:CANARY-credentials a@/', proxy-url: 'CANARY-credentials a'}}]
      contexts: [{name: a, context: {cluster: a}}]
      current-context: a
    password-in-proxy/object.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
    password-in-server/first: |
      clusters: [{name: a, cluster: {server: 'https://name:CANARY-credentials a@/'}}]
      contexts: [{name: a, context: {cluster: a}}]
      current-context: a
    password-in-server/object.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
    password-with-tag/first: |
      users: [{name: a, user: {password: !!int CANARY-credentials}}]
    password-with-tag/object.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
    plain-line-before-no-yaml/first: |
      current-context: plain
      users: [a
    plain-line-before-no-yaml/refused.yaml: |-
      word
    sluiceway.yaml: |
      stacks:
      - path: as-kubectl-writes-it
        tool: kubectl
      - path: first-file-wins
        tool: kubectl
      - path: first-file-missing
        tool: kubectl
      - path: first-file-sets-none
        tool: kubectl
      - path: first-file-sets-null
        tool: kubectl
      - path: first-file-is-a-list
        tool: kubectl
      - path: first-file-sets-a-list
        tool: kubectl
      - path: first-file-is-no-yaml
        tool: kubectl
      - path: first-file-is-a-directory
        tool: kubectl
      - path: plain-line-before-no-yaml
        tool: kubectl
      - path: key-twice
        tool: kubectl
      - path: in-a-second-document
        tool: kubectl
      - path: json-that-is-no-yaml
        tool: kubectl
      - path: no-file
        tool: kubectl
      - path: password-as-alias
        tool: kubectl
      - path: password-as-key
        tool: kubectl
      - path: password-with-tag
        tool: kubectl
      - path: password-in-server
        tool: kubectl
      - path: password-in-proxy
        tool: kubectl
      - path: as-kubectl-writes-it/refused.yaml
        tool: kubectl
        options:
          context: of-the-option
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
  - run: kubectl diff --server-side -f <set>
    in: <root>/password-as-alias
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      error: error loading config file "first": yaml: unknown anchor 'CANARY-credentials' referenced
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/password-as-alias
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl diff --server-side -f <set>
    in: <root>/password-as-key
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      error: error loading config file "first": yaml: invalid map key: map[interface {}]interface {}{"CANARY-credentials":interface {}(nil)}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/password-as-key
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-2
  - run: kubectl diff --server-side -f <set>
    in: <root>/password-in-proxy
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-3 |
      error: invalid 'proxy-url' "CANARY-credentials a" for cluster "a": unsupported scheme "", must be http, https, or socks5
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/password-in-proxy
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-3
  - run: kubectl diff --server-side -f <set>
    in: <root>/password-in-server
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      error: host must be a URL or a host:port pair: "https://name:CANARY-credentials a@/"
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/password-in-server
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      host must be a URL or a host:port pair: "https://name:CANARY-credentials a@/"
      host must be a URL or a host:port pair: "https://name:CANARY-credentials a@/"
  - run: kubectl diff --server-side -f <set>
    in: <root>/password-with-tag
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-4 |
      error: error loading config file "first": yaml: cannot decode !!str `CANARY-credentials` as a !!int
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/password-with-tag
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-4
- check_version: kubectl-missing
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    exit: null
    stderr: |-
      kubectl: not found on PATH

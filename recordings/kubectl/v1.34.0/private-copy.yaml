format: 2
scenario: private-copy
description: The private copy in which kustomize runs has each kind of file that a kustomization can name, with set filled in. The name UNUSED, or a mistake, fails each stack before a cluster is asked.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:abb1124616ffa1c7f5321a9a2ed257c57e6726111b30a61cf3dea05b4e149994
scenario_digest: sha256:f31b53e9004a2c5a3a5794c8c6a5ef63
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
    bad-escape.json: |
      {"a": "\q${TAG}"}
    base/kustomization.yaml: |
      configMapGenerator: [{name: of-base, envs: [plain.env]}]  # not written anew
    base/plain.env: |
      plain=a
    component/kustomization.yaml: |
      {kind: Component, secretGenerator: [{name: of-component, files: [key=secret.txt]}]}
    component/secret.txt: |
      a
    left-in-a-key.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {!!binary JHtUQUd9: a}}
    no-kustomization/directory/notes.txt: |
      Nothing.
    no-kustomization/kustomization.yaml: |
      resources: [directory]
    not-yaml.yaml: |
      a: ["${TAG}"
    odd-entries/kustomization.yaml: |
      resources: [1, "a\0b", ../missing.yaml]
    overlay/configuration.yaml: |
      namePrefix: []
    overlay/definitions.json: |
      {}
    overlay/filled.env: "\
      \ufeffkey-${TAG}=a=b\r\n\
      \  indented=a \r\n\
      #comment=${TAG}\n\
      \n"
    overlay/generator.yaml: |
      {apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: of-file}, literals: ['tag=${TAG}'], envs: [of-plugin.env]}
    overlay/kustomization.yaml: |
      resources: [maps.yaml]
      bases: [../base]
      components: [../component]
      configurations: [configuration.yaml]
      crds: [definitions.json]
      patchesStrategicMerge:
        - merge-${TAG}.yaml
        - '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {inline: "${TAG}"}}'
      patchesJson6902: [{path: operations.yaml, target: {version: v1, kind: ConfigMap, name: a}}]
      patches: [{path: operations.yaml, target: {name: b}}]
      replacements: [{path: replacement.yaml}]
      generators:
        - generator.yaml
        - |
          {apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: inline}, literals: ['tag=${TAG}'], files: [of-inline-plugin.txt]}
      transformers:
        - ../plugins
        - |
          {apiVersion: builtin, kind: PatchTransformer, metadata: {name: inline}, target: {name: a}, patch: '- {op: add, path: /data/of-plugin, value: "${TAG}"}'}
      validators: [validator.yaml]
      configMapGenerator:
        - {name: single-env-file, env: filled.env}
        - {name: unchanged-env-file, env: plain.env}
        - {name: capitals, Envs: [plain.env, filled.env], Literals: ["first=${TAG}"]}
        - name: quotes
          literals: ["single='${TAG}'", "unequal=\"${TAG}'", "letters=a${TAG}a", "lone-${TAG}=\"", "empty-${TAG}=''", "equals=a=${TAG}"]
    overlay/maps.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {literals: "a=${TAG}", patch: "a: ${TAG}", path: not-read.txt}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {no-placeholder: 'as it is'}}
      ---
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: c}
      spec:
        ${COUNT}: a key stays a string
        typed: ${COUNT}
        suffix: ${COUNT}x
        list: of ${NAMES}
        nested: ${NESTED}
        nested-as-text: of ${NESTED}
        folded: >
          ${TAG}
        two-lines: "${TAG}
          more"
    overlay/merge-1.0.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {literals: 'b=${TAG}'}}
    overlay/not-read.txt: |
      Nothing names this file.
    overlay/of-inline-plugin.txt: |
      ${TAG}
    overlay/of-plugin.env: |
      a=b
    overlay/operations.yaml: |
      - {op: add, path: /data/operation, value: '${TAG}'}
    overlay/plain.env: |
      plain=a
    overlay/replacement.yaml: |
      {source: {name: a}, targets: [{select: {name: b}, fieldPaths: [data.no-placeholder]}]}
    overlay/validator.yaml: |
      {apiVersion: builtin, kind: LabelTransformer, metadata: {name: a}}
    plugins/kustomization.yaml: |
      resources: [patches.yaml]
    plugins/patches.yaml: |
      {apiVersion: builtin, kind: PatchJson6902Transformer, metadata: {name: a}, target: {name: a}, jsonOp: '- {op: add, path: /data/op, value: "${TAG}"}'}
    sluiceway.yaml: |
      stacks:
      - path: overlay
        tool: kubectl
        set:
          TAG: '1.0'
          COUNT: 3
          NAMES:
            value:
            - ü
          NESTED:
            value:
            - a "${TAG}"
          UNUSED: a
      - path: spellings
        tool: kubectl
        set:
          TAG: '1.0'
          COUNT: 3
      - path: not-yaml.yaml
        tool: kubectl
        set:
          TAG: '1.0'
      - path: bad-escape.json
        tool: kubectl
        set:
          TAG: '1.0'
      - path: left-in-a-key.yaml
        tool: kubectl
        set:
          TAG: '1.0'
      - path: no-kustomization
        tool: kubectl
      - path: odd-entries
        tool: kubectl
    spellings/kustomization.yaml: |
      resources: [marked.yaml, values.json]
      configMapGenerator: [{name: a, literals: ['${TAG}']}]
    spellings/marked.yaml: "\
      \ufeffapiVersion: v1\r\n\
      kind: ConfigMap\r\n\
      metadata: {name: marked}\r\n\
      data:\r\n\
      \  a: '${TAG}'\r\n\
      \  b: |\r\n\
      \    no line break at the end"
    spellings/values.json: |
      ---
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "\u0061"}, "data": {"${COUNT}": "${COUNT}"}}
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
    in: <root>/no-kustomization
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'directory': '<root>/no-kustomization/directory' must resolve to a file': couldn't make target for path '<root>/no-kustomization/directory': unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '<root>/no-kustomization/directory'
  - run: kubectl kustomize .
    in: <root>/odd-entries
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: invalid Kustomization: json: cannot unmarshal number into Go struct field Kustomization.resources of type string
  - run: kubectl kustomize .
    in: <root>/overlay
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        inline: "1.0"
        literals: b=1.0
        of-plugin: "1.0"
        op: "1.0"
        operation: "1.0"
        patch: 'a: 1.0'
        path: not-read.txt
      kind: ConfigMap
      metadata:
        name: a
      ---
      apiVersion: v1
      data:
        no-placeholder: a
        operation: "1.0"
      kind: ConfigMap
      metadata:
        name: b
      ---
      apiVersion: v1
      data:
        first: "1.0"
        indented: 'a '
        key-1.0: a=b
        plain: a
      kind: ConfigMap
      metadata:
        name: capitals-5hb42bd788
      ---
      apiVersion: v1
      data:
        of-inline-plugin.txt: |
          1.0
        tag: "1.0"
      kind: ConfigMap
      metadata:
        name: inline-tt2bd246fm
      ---
      apiVersion: v1
      data:
        plain: a
      kind: ConfigMap
      metadata:
        name: of-base-9b5t59fg55
      ---
      apiVersion: v1
      data:
        a: b
        tag: "1.0"
      kind: ConfigMap
      metadata:
        name: of-file-g2dhh7h7gb
      ---
      apiVersion: v1
      data:
        empty-1.0: ""
        equals: a=1.0
        letters: a1.0a
        lone-1.0: '"'
        single: "1.0"
        unequal: '"1.0'''
      kind: ConfigMap
      metadata:
        name: quotes-2cmgt86646
      ---
      apiVersion: v1
      data:
        indented: 'a '
        key-1.0: a=b
      kind: ConfigMap
      metadata:
        name: single-env-file-5h84f4fgb9
      ---
      apiVersion: v1
      data:
        plain: a
      kind: ConfigMap
      metadata:
        name: unchanged-env-file-9b5t59fg55
      ---
      apiVersion: v1
      data:
        key: YQo=
      kind: Secret
      metadata:
        name: of-component-2m67gfgd2g
      type: Opaque
      ---
      apiVersion: example.com/v1
      kind: Gear
      metadata:
        name: c
      spec:
        "3": a key stays a string
        folded: |
          1.0
        list: of ["ü"]
        nested:
        - a "${TAG}"
        nested-as-text: of ["a \"${TAG}\""]
        suffix: 3x
        two-lines: 1.0 more
        typed: 3
    stderr: |
      # Warning: 'bases' is deprecated. Please use 'resources' instead. Run 'kustomize edit fix' to update your Kustomization automatically.
      # Warning: 'patchesJson6902' is deprecated. Please use 'patches' instead. Run 'kustomize edit fix' to update your Kustomization automatically.
      # Warning: 'patchesStrategicMerge' is deprecated. Please use 'patches' instead. Run 'kustomize edit fix' to update your Kustomization automatically.
  - run: kubectl kustomize .
    in: <root>/spellings
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: loading KV pairs: literal sources [1.0]: invalid literal source 1.0, expected key=value

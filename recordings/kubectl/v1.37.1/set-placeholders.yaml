format: 2
scenario: set-placeholders
description: The values of set reach plain manifests and each input of a kustomization as they are. An unused name, a placeholder that is left, and a missing file fail their stacks.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:53c51355bad11507a1b3a32f65347e98c7218ce817c978e00248354b44961845
scenario_digest: sha256:1b55df9d8cd9587aedc07604b7539cc7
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
    base/kustomization.yaml: |
      resources: [web.yaml]
    base/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {of-base: "${TAG}"}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: web, envFrom: [{configMapRef: {name: settings}}]}]
    left.yaml: |
      {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: bGVmdCAke1RBR30=}}
    missing/kustomization.yaml: |
      resources: ['${STAGE}.yaml']
    overlay/file.txt: |-
      tag ${TAG}
    overlay/fixed.env: |
      fixed=${HOME}
    overlay/kustomization.yaml: |
      resources: [../base]
      images: [{name: web, newTag: "${TAG}"}]
      replicas: [{name: web, count: "${COUNT}"}]
      transformers: [plugin.yaml]
      patches:
        - path: patch.yaml
        - target: {kind: Deployment}
          patch: |-
            - op: add
              path: /metadata/annotations/inline
              value: ${TEXT}
      configMapGenerator:
        - name: settings
          literals: ["literal=${TEXT}", 'quoted="${TAG}"']
          envs: ["${STAGE}.env", fixed.env]
          files: [file=file.txt]
    overlay/patch.yaml: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {of-patch: "${TAG}"}}}
    overlay/plugin-patch.yaml: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {of-plugin: "${STAGE}"}}}
    overlay/plugin.yaml: |
      {apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: plugin-patch.yaml}
    overlay/prod.env: |
      # A line break in a value starts no other key.
      env=${TEXT}
        beside="as it is"
    plain/a.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data:
        tag: &tag ${TAG}
        alias: *tag
        key-${COUNT}: 'count ${COUNT}'
        tagged: !!str ${COUNT}
        script: |
          echo ${TAG} ${HOME}
        text: ${TEXT}
        url: db://app:${PASSWORD}@host
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: plain}
      spec:
        replicas: ${COUNT}
        selector: {matchLabels: {app: plain}}
        template:
          metadata: {labels: {app: plain}}
          spec:
            containers:
              - {name: listed, image: "web:${TAG}", ports: "${PORTS}"}
              - {name: unlisted, image: "web:${GIT_SHA}"}
    plain/b.json: |
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "first"}, "data": {"k${COUNT}": "${TEXT}"}}
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "second-${TAG}"}, "data": {"a": "${HOME}"}}
    sluiceway.yaml: |
      stacks:
      - path: plain
        tool: kubectl
        options:
          namespace: shop
        set:
          TAG:
            env: TAG
          TEXT:
            env: TEXT
          COUNT: 3
          PORTS:
            value:
            - containerPort: 80
          PASSWORD:
            env: PASSWORD
            secret: true
      - path: overlay
        tool: kubectl
        options:
          namespace: shop
        set:
          TAG:
            env: TAG
          TEXT:
            env: TEXT
          COUNT: 3
          STAGE: prod
      - path: unused.yaml
        tool: kubectl
        set:
          TAG:
            env: TAG
          COUNT: 3
      - path: left.yaml
        tool: kubectl
        set:
          TAG:
            env: TAG
      - path: missing
        tool: kubectl
        set:
          STAGE: prod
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
    unused.yaml: |
      # A comment is no use of ${TAG}.
      {apiVersion: v1, kind: ConfigMap, metadata: {name: "a${COUNT}"}}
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
  - run: kubectl kustomize .
    in: <root>/missing
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: accumulating resources: accumulation err='accumulating resources from 'prod.yaml': evalsymlink failure on '<root>/missing/prod.yaml' : lstat <root>/missing/prod.yaml: no such file or directory': must build at directory: not a valid directory: evalsymlink failure on '<root>/missing/prod.yaml' : lstat <root>/missing/prod.yaml: no such file or directory
  - run: kubectl kustomize .
    in: <root>/overlay
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        beside: '"as it is"'
        env: |-
          "a: {{ b }} # ${TAG}
          c='d'"
        file: tag 1e10
        fixed: ${HOME}
        literal: |-
          "a: {{ b }} # ${TAG}
          c='d'"
        quoted: "1e10"
      kind: ConfigMap
      metadata:
        name: settings-28dmfb5k27
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        annotations:
          inline: |-
            "a: {{ b }} # ${TAG}
            c='d'"
          of-base: "1e10"
          of-patch: "1e10"
          of-plugin: prod
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - envFrom:
              - configMapRef:
                  name: settings-28dmfb5k27
              image: web:1e10
              name: web
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/overlay
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.web <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      @@ -0,0 +1,48 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  annotations:
      +    inline: |-
      +      "a: {{ b }} # ${TAG}
      +      c='d'"
      +    of-base: "1e10"
      +    of-patch: "1e10"
      +    of-plugin: prod
      +  creationTimestamp: "<time-step-15>"
      +  generation: 1
      +  name: web
      +  namespace: shop
      +  uid: <uid-1>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 3
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app: web
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app: web
      +    spec:
      +      containers:
      +      - envFrom:
      +        - configMapRef:
      +            name: settings-28dmfb5k27
      +        image: web:1e10
      +        imagePullPolicy: IfNotPresent
      +        name: web
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.settings-28dmfb5k27 <tmp>/MERGED-2/v1.ConfigMap.shop.settings-28dmfb5k27
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.settings-28dmfb5k27
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.settings-28dmfb5k27
      @@ -0,0 +1,18 @@
      +apiVersion: v1
      +data:
      +  beside: '"as it is"'
      +  env: |-
      +    "a: {{ b }} # ${TAG}
      +    c='d'"
      +  file: tag 1e10
      +  fixed: ${HOME}
      +  literal: |-
      +    "a: {{ b }} # ${TAG}
      +    c='d'"
      +  quoted: "1e10"
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  name: settings-28dmfb5k27
      +  namespace: shop
      +  uid: <uid-2>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/overlay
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
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/plain
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.plain <tmp>/MERGED-4/apps.v1.Deployment.shop.plain
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.plain
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.plain
      @@ -0,0 +1,47 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  generation: 1
      +  name: plain
      +  namespace: shop
      +  uid: <uid-4>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 3
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app: plain
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app: plain
      +    spec:
      +      containers:
      +      - image: web:1e10
      +        imagePullPolicy: IfNotPresent
      +        name: listed
      +        ports:
      +        - containerPort: 80
      +          protocol: TCP
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      - image: web:${GIT_SHA}
      +        imagePullPolicy: IfNotPresent
      +        name: unlisted
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.first <tmp>/MERGED-4/v1.ConfigMap.shop.first
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.first
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.first
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  k3: |-
      +    "a: {{ b }} # ${TAG}
      +    c='d'"
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  name: first
      +  namespace: shop
      +  uid: <uid-5>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.plain <tmp>/MERGED-4/v1.ConfigMap.shop.plain
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.plain
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.plain
      @@ -0,0 +1,18 @@
      +apiVersion: v1
      +data:
      +  alias: "1e10"
      +  key-3: count 3
      +  script: |
      +    echo 1e10 ${HOME}
      +  tag: "1e10"
      +  tagged: "3"
      +  text: |-
      +    "a: {{ b }} # ${TAG}
      +    c='d'"
      +  url: db://app:CANARY-secret-setting@host
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  name: plain
      +  namespace: shop
      +  uid: <uid-6>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.second-1e10 <tmp>/MERGED-4/v1.ConfigMap.shop.second-1e10
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.second-1e10
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.second-1e10
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: ${HOME}
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-15>"
      +  name: second-1e10
      +  namespace: shop
      +  uid: <uid-7>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/plain
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get

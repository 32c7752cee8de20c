format: 2
scenario: dependencies-listed
description: 'Each stack lists its dependencies in another way: under aliases, with a lock file, or in ranges of versions.'
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:d1b7c191018eb1ab57a0abd1911b81c2e2d66b557fc2447ccc0e87d267ce2a53
scenario_digest: sha256:778b2e4549bbda7ad31f4674d4d0eef5
steps:
- preview: preview
  files:
    aliases/Chart.yaml: |
      apiVersion: v2
      name: aliases
      version: 1.0.0
      dependencies:
        - {name: base, alias: first, version: 1.0.0, repository: 'file://../library'}
        - {name: base, alias: second, version: 1.0.0, repository: 'file://../library'}
    below-one/Chart.yaml: |
      apiVersion: v2
      name: below-one
      version: 1.0.0
      dependencies:
        - {name: held, version: '^0.1.0 || ^0.0.3 || ^0.0'}
    below-one/charts/held/Chart.yaml: |-
      {apiVersion: v2, name: held, version: 0.2.3}
    charts/base/Chart.yaml: |
      apiVersion: v2
      name: base
      description: What every part of the shop has.
      version: 1.0.0
    charts/base/templates/base.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-base
      data:
        owner: {{ .Values.owner | quote }}
    charts/base/values.yaml: |
      owner: CANARY-base-owner
    charts/queue/Chart.yaml: |
      apiVersion: v2
      name: queue
      description: The queue that a worker reads from.
      version: 1.0.0
      dependencies:
        - name: base
          version: 1.0.0
          repository: file://../base
    charts/queue/templates/queue.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-queue
      data:
        address: {{ .Values.address | quote }}
        length: {{ .Values.length | quote }}
    charts/queue/values.yaml: |
      length: 100
      address: CANARY-queue-address
    charts/web/Chart.yaml: |
      apiVersion: v2
      name: web
      description: The shop's web server.
      version: 1.0.0
      appVersion: 1.29.1
    charts/web/templates/_labels.tpl: |
      {{- define "web.labels" -}}
      app.kubernetes.io/name: {{ .Chart.Name }}
      app.kubernetes.io/instance: {{ .Release.Name }}
      {{- end }}
    charts/web/templates/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: {{ .Release.Name }}-credentials
        labels:
          {{- include "web.labels" . | nindent 4 }}
      type: Opaque
      data:
        password: {{ .Values.credentials.password | b64enc }}
        token: {{ .Values.credentials.token | b64enc }}
    charts/web/templates/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
        labels:
          {{- include "web.labels" . | nindent 4 }}
      spec:
        replicas: {{ .Values.replicas }}
        selector:
          matchLabels:
            {{- include "web.labels" . | nindent 6 }}
        template:
          metadata:
            labels:
              {{- include "web.labels" . | nindent 8 }}
          spec:
            containers:
              - name: web
                image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: {{ .Release.Name }}-settings
                        key: greeting
                  - name: BANNER
                    value: {{ .Values.banner | quote }}
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: {{ .Release.Name }}-credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    charts/web/templates/released.yaml: |
      {{- /* A hook: helm makes it anew after each install and upgrade, and removes it once it is there. */ -}}
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-released
        labels:
          {{- include "web.labels" . | nindent 4 }}
        annotations:
          helm.sh/hook: post-install,post-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
      data:
        version: {{ .Chart.AppVersion | quote }}
        banner: {{ .Values.banner | quote }}
    charts/web/templates/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: {{ .Release.Name }}
        labels:
          {{- include "web.labels" . | nindent 4 }}
        annotations:
          example.com/note: {{ .Values.note | quote }}
      spec:
        selector:
          {{- include "web.labels" . | nindent 4 }}
        ports:
          - name: http
            port: {{ .Values.port }}
            targetPort: http
    charts/web/templates/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-settings
        labels:
          {{- include "web.labels" . | nindent 4 }}
      data:
        greeting: {{ .Values.greeting | quote }}
        log-level: {{ .Values.logLevel }}
        page.html: |
          {{- .Values.page | nindent 4 }}
    charts/web/values-shop.yaml: |
      # What the shop sets, on top of values.yaml.
      replicas: 2
      logLevel: info
      greeting: hello from CANARY-settings-greeting
      page: |
        <h1>CANARY-settings-page</h1>
        <p>A value of several lines.</p>
      banner: CANARY-web-banner
      note: CANARY-service-note
      credentials:
        password: CANARY-credentials-password
        token: CANARY-credentials-token
    charts/web/values.yaml: |
      replicas: 1
      image:
        repository: docker.io/library/nginx
        tag: 1.29.1
      port: 80
      logLevel: warn
      greeting: hello from CANARY-values-greeting
      page: <h1>CANARY-values-page</h1>
      banner: CANARY-values-banner
      note: CANARY-values-note
      credentials:
        password: CANARY-credentials-default
        token: CANARY-credentials-default
    charts/worker/Chart.yaml: |
      apiVersion: v2
      name: worker
      description: Does what the web server leaves for later.
      version: 1.0.0
      appVersion: 1.29.1
      dependencies:
        - name: queue
          version: 1.0.0
          repository: file://../queue
    charts/worker/templates/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
        labels:
          app.kubernetes.io/instance: {{ .Release.Name }}
      spec:
        replicas: {{ .Values.replicas }}
        selector:
          matchLabels:
            app.kubernetes.io/instance: {{ .Release.Name }}
        template:
          metadata:
            labels:
              app.kubernetes.io/instance: {{ .Release.Name }}
          spec:
            containers:
              - name: worker
                image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
                env:
                  - name: BANNER
                    value: {{ .Values.banner | quote }}
                  - name: QUEUE
                    valueFrom:
                      configMapKeyRef:
                        name: {{ .Release.Name }}-queue
                        key: address
    charts/worker/values.yaml: |
      replicas: 1
      image:
        repository: docker.io/library/nginx
        tag: 1.29.1
      banner: CANARY-worker-banner
      queue:
        length: 10
    in-range/Chart.yaml: |
      apiVersion: v2
      name: in-range
      version: 1.0.0
      dependencies:
        - {name: held, alias: exact, version: '=1.2.3'}
        - {name: held, alias: wildcards, version: '1.x.x'}
        - {name: held, alias: two-numbers, version: '1.2'}
        - {name: held, alias: both-bounds, version: '>=1.2.3, <=1.2.3'}
        - {name: held, alias: other-spellings, version: '=>1.2.3 =<1.2.3 ~>1.2'}
        - {name: held, alias: between, version: '>1.2.2 <1.2.4 !=1.2.4'}
        - {name: held, alias: short-bounds, version: '>1.1 <=1.2 !=1.3'}
        - {name: held, alias: tilde, version: '~1.2.0 ~1 ~0.0.0'}
        - {name: held, alias: caret, version: '^1.1.0 ^1'}
        - {name: held, alias: hyphen, version: '1.0.0 - 1.2.3'}
        - {name: held, alias: choice, version: '2.x || v1.2.3'}
        - {name: early, version: '>1.0.0-rc.2 <1.0.0-rc.a <1.0.0'}
        - {name: zero, version: '^0.2.1 ^0'}
    in-range/charts/early/Chart.yaml: |-
      {apiVersion: v2, name: early, version: 1.0.0-rc.10}
    in-range/charts/held/Chart.yaml: |-
      {apiVersion: v2, name: held, version: 1.2.3}
    in-range/charts/held/templates/named.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Chart.Name }}-{{ .Chart.Version | replace "." "-" }}
    in-range/charts/zero/Chart.yaml: |-
      {apiVersion: v2, name: zero, version: 0.2.3}
    library/Chart.yaml: |-
      {apiVersion: v2, name: base, version: 1.0.0}
    library/templates/named.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Chart.Name }}-{{ .Chart.Version | replace "." "-" }}
    lock-outdated/Chart.lock: |
      dependencies:
        - {name: remote, version: 1.0.0, repository: 'https://charts.test:8080'}
        - {name: remote, version: 1.1.0, repository: '@elsewhere'}
        - {name: other, version: 1.1.0, repository: 'https://charts.test:8080'}
    lock-outdated/Chart.yaml: |
      apiVersion: v2
      name: lock-outdated
      version: 1.0.0
      dependencies:
        - {name: remote, version: 1.1.x, repository: 'https://charts.test:8080'}
    locked/Chart.lock: |
      dependencies:
        - {name: remote, version: 1.0.0, repository: 'https://charts.test:8080'}
        - {name: remote, version: 1.1.0, repository: 'https://charts.test:8080/'}
    locked/Chart.yaml: |
      apiVersion: v2
      name: locked
      version: 1.0.0
      dependencies:
        - {name: remote, alias: older, version: 1.0.x, repository: 'https://charts.test:8080'}
        - {name: remote, alias: newer, version: 1.1.x, repository: 'https://charts.test:8080'}
    out-of-range/Chart.yaml: |
      apiVersion: v2
      name: out-of-range
      version: 1.0.0
      dependencies:
        - {name: held, version: '1.2.4 || =1.3 || !=1.2.3 || !=1.2 || >1.2.3 || >1.2 || <1.2.3 || >=1.2.4 || <=1.2.2 || ~1.1.0 || ~1.2.4 || ^0.1 || ^1.3 || 1.0.0 - 1.2.2 || >1 <2'}
    out-of-range/charts/held/Chart.yaml: |-
      {apiVersion: v2, name: held, version: 1.2.3}
    passed-over/Chart.yaml: |
      apiVersion: v2
      name: passed-over
      version: 1.0.0
      dependencies:
        - {name: held, version: 1.0.0}
    passed-over/charts/_held/Chart.yaml: |-
      {apiVersion: v2, name: held, version: 1.0.0}
    pre-release/Chart.yaml: |
      apiVersion: v2
      name: pre-release
      version: 1.0.0
      dependencies:
        - {name: held, version: '>=1.0.0 || >=1.2.3-rc.2 || <1.2.3-beta'}
    pre-release/charts/held/Chart.yaml: |-
      {apiVersion: v2, name: held, version: 1.2.3-rc.1}
    remote/Chart.yaml: |-
      {apiVersion: v2, name: remote, version: 1.1.1}
    remote/templates/named.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Chart.Name }}-{{ .Chart.Version | replace "." "-" }}
    sluiceway.yaml: |
      stacks:
      - path: aliases
        tool: helm
        options:
          release: aliases
          namespace: shop
          chart: ./
      - path: locked
        tool: helm
        options:
          release: locked
          namespace: shop
          chart: ./
      - path: lock-outdated
        tool: helm
        options:
          release: lock-outdated
          namespace: shop
          chart: ./
      - path: in-range
        tool: helm
        options:
          release: in-range
          namespace: shop
          chart: ./
      - path: out-of-range
        tool: helm
        options:
          release: out-of-range
          namespace: shop
          chart: ./
      - path: below-one
        tool: helm
        options:
          release: below-one
          namespace: shop
          chart: ./
      - path: pre-release
        tool: helm
        options:
          release: pre-release
          namespace: shop
          chart: ./
      - path: unreadable-range
        tool: helm
        options:
          release: unreadable-range
          namespace: shop
          chart: ./
      - path: passed-over
        tool: helm
        options:
          release: passed-over
          namespace: shop
          chart: ./
    unreadable-range/Chart.yaml: |
      apiVersion: v2
      name: unreadable-range
      version: 1.0.0
      dependencies:
        - {name: held, version: '1.2.3 || newest'}
    unreadable-range/charts/held/Chart.yaml: |-
      {apiVersion: v2, name: held, version: 1.2.3}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: helm dependency build .
    in: <root>/locked
    stdout: |
      Hang tight while we grab the latest from your chart repositories...
      ...Successfully got an update from the "published" chart repository
      Update Complete. ⎈Happy Helming!⎈
      Saving 2 charts
      Downloading remote from repo https://charts.test:8080
      Downloading remote from repo https://charts.test:8080
      Deleting outdated charts
  - run: helm dependency build .
    in: <root>/aliases
    stdout: |
      Hang tight while we grab the latest from your chart repositories...
      ...Successfully got an update from the "published" chart repository
      Update Complete. ⎈Happy Helming!⎈
      Saving 1 charts
      Deleting outdated charts
  - run: helm version --short
    in: <root>/aliases
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v3.18.0
  - run: "helm get all aliases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/aliases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm show crds ./
    in: <root>/aliases
    env: {TMPDIR: <tmp>}
    stderr: &show |
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/aliases/Chart.yaml. Contents of linked file included and used
  - run: helm template aliases ./ --namespace=shop --validate --dry-run=server
    in: <root>/aliases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: aliases/charts/first/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: first-1-0-0
      ---
      # Source: aliases/charts/second/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: second-1-0-0
    stderr: *show
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/aliases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","first-1-0-0"],"object":{}}
          {"name":["v1","ConfigMap","shop","second-1-0-0"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/in-range
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all in-range --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/in-range
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/in-range
    env: {TMPDIR: <tmp>}
  - run: helm template in-range ./ --namespace=shop --validate --dry-run=server
    in: <root>/in-range
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: in-range/charts/between/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: between-1-2-3
      ---
      # Source: in-range/charts/both-bounds/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: both-bounds-1-2-3
      ---
      # Source: in-range/charts/caret/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: caret-1-2-3
      ---
      # Source: in-range/charts/choice/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: choice-1-2-3
      ---
      # Source: in-range/charts/exact/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: exact-1-2-3
      ---
      # Source: in-range/charts/hyphen/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: hyphen-1-2-3
      ---
      # Source: in-range/charts/other-spellings/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: other-spellings-1-2-3
      ---
      # Source: in-range/charts/short-bounds/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: short-bounds-1-2-3
      ---
      # Source: in-range/charts/tilde/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: tilde-1-2-3
      ---
      # Source: in-range/charts/two-numbers/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: two-numbers-1-2-3
      ---
      # Source: in-range/charts/wildcards/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: wildcards-1-2-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/in-range
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","between-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","both-bounds-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","caret-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","choice-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","exact-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","hyphen-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","other-spellings-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","short-bounds-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","tilde-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","two-numbers-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","wildcards-1-2-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/locked
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all locked --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/locked
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/locked
    env: {TMPDIR: <tmp>}
    stderr: &show-2 |
      walk.go:75: found symbolic link in path: ./Chart.lock resolves to <root>/locked/Chart.lock. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/locked/Chart.yaml. Contents of linked file included and used
  - run: helm template locked ./ --namespace=shop --validate --dry-run=server
    in: <root>/locked
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: locked/charts/newer/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: newer-1-1-0
      ---
      # Source: locked/charts/older/templates/named.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: older-1-0-0
    stderr: *show-2
  - run: helm template locked ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server --skip-schema-validation
    in: <root>/locked
    env: {TMPDIR: <tmp>}
    stdout: *template
    stderr: *show-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/locked
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","newer-1-1-0"],"object":{}}
          {"name":["v1","ConfigMap","shop","older-1-0-0"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:


format: 2
scenario: values-in-errors
description: Charts fail with the values of a stack or of a Secret in their error, which the job log masks. Other stacks have a context, a name or a file that helm can't use. The job has variables that look as if they chose a context.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:03ee9f4f8beb588654b45225889320a00481341b007c58f8d48a1313fab36160
scenario_digest: sha256:e3012a3d17dedc759bfa69dccd58078b
steps:
- preview: preview
  files:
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
    elsewhere/Chart.yaml: |-
      {apiVersion: v2, name: elsewhere, version: 1.0.0}
    empty/Chart.yaml: |-
      {apiVersion: v2, name: empty, version: 1.0.0}
    empty/templates/test.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: probe, annotations: {helm.sh/hook: "test"}}
    part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    part/values.yaml: |
      token: CANARY-credentials-of-a-dependency
    quoting/Chart.yaml: |
      apiVersion: v2
      name: storefront
      version: 1.0.0
      dependencies: [{name: part, version: 1.0.0, repository: 'file://../part'}]
    quoting/given.yaml: |
      three: abc
      four: wxyz
      fiveDigits: 54321
      sixDigits: 654321
      asFloat: 987654321
      fraction: 123.4567
      flag: true
      list: [{inside: CANARY-credentials-in-a-list}]
      release: quoting
      namespace: shop
      chart: storefront
      dependency: part
      ---
      later: CANARY-credentials-of-a-later-document
    quoting/templates/fail.yaml: |
      {{- $lines := list "" "later is CANARY-credentials-of-a-later-document" }}
      {{- range $key := list "three" "four" "fiveDigits" "sixDigits" "asFloat" "fraction" "flag" "default" }}
      {{- $lines = append $lines (printf "%s is %v" $key (get $.Values $key)) }}
      {{- end }}
      {{- range list .Values.release .Values.namespace .Values.chart .Values.dependency .Values.part.token }}
      {{- $lines = append $lines (printf "name is %s" .) }}
      {{- end }}
      {{- $lines = append $lines (printf "item is %s" (first .Values.list).inside) }}
      {{- fail (join "\n" $lines) }}
    quoting/values.yaml: |
      default: CANARY-credentials-of-the-chart
    secrets/Chart.yaml: |-
      {apiVersion: v2, name: secrets, version: 1.0.0}
    secrets/templates/secret.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain, annotations: {about: Secret}}
      data: {text: no-secret}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-rendered}
    sluiceway.yaml: |
      stacks:
      - path: quoting
        tool: helm
        options:
          release: quoting
          namespace: shop
          chart: ./
          valuesFiles:
          - given.yaml
      - path: secrets
        tool: helm
        options:
          release: secrets
          namespace: shop
          chart: ./
      - path: telling
        tool: helm
        options:
          release: telling
          namespace: shop
          chart: ./
      - path: elsewhere
        tool: helm
        options:
          release: elsewhere
          namespace: shop
          chart: ./
          context: nowhere
      - path: unnamed
        tool: helm
        options:
          release: unnamed
          namespace: shop
          chart: ./
      - path: unreadable
        tool: helm
        options:
          release: unreadable
          namespace: shop
          chart: ./
      - path: empty
        tool: helm
        options:
          release: empty
          namespace: shop
          chart: ./
    telling/Chart.yaml: |-
      {apiVersion: v2, name: telling, version: 1.0.0}
    telling/templates/fail.yaml: |
      {{- fail "\n1 no-secret\n2 CANARY-credentials-stored\n3 CANARY-credentials-live\n4 CANARY-credentials-rendered" }}
    unnamed/Chart.yaml: |-
      {apiVersion: v2, name: unnamed, version: 1.0.0}
    unnamed/templates/object.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {generateName: report-}
    unreadable/Chart.yaml: |-
      {apiVersion: v2, name: unreadable, version: 1.0.0}
    unreadable/values.yaml: |
      first: 1
      second: [CANARY-credentials-unclosed
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: helm dependency build .
    in: <root>/quoting
    stdout: |
      Saving 1 charts
      Deleting outdated charts
  - run: helm version --short
    in: <root>/elsewhere
    env: {HELM_KUBECONTEXT: nowhere, TMPDIR: <tmp>}
    stdout: &version |
      v3.18.0
  - run: "helm get all elsewhere --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/elsewhere
    env: {HELM_KUBECONTEXT: nowhere, TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: Kubernetes cluster unreachable: context "nowhere" does not exist
  - run: helm version --short
    in: <root>/empty
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all empty --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/empty
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template empty ./ --namespace=shop --validate --dry-run=server
    in: <root>/empty
    env: {TMPDIR: <tmp>}
    stdout: |2

      ---
      # Source: empty/templates/test.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: probe, annotations: {helm.sh/hook: "test"}}
  - run: helm version --short
    in: <root>/quoting
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all quoting --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/quoting
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/quoting
    env: {TMPDIR: <tmp>}
    stderr: |
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/quoting/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./given.yaml resolves to <root>/quoting/given.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./templates resolves to <root>/quoting/templates. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./values.yaml resolves to <root>/quoting/values.yaml. Contents of linked file included and used
  - run: helm template quoting ./ --namespace=shop --validate --dry-run=server --values=given.yaml
    in: <root>/quoting
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/quoting/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./given.yaml resolves to <root>/quoting/given.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./templates resolves to <root>/quoting/templates. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./values.yaml resolves to <root>/quoting/values.yaml. Contents of linked file included and used
      Error: execution error at (storefront/templates/fail.yaml:9:4): 
      later is CANARY-credentials-of-a-later-document
      three is abc
      four is wxyz
      fiveDigits is 54321
      sixDigits is 654321
      asFloat is 9.87654321e+08
      fraction is 123.4567
      flag is true
      default is CANARY-credentials-of-the-chart
      name is quoting
      name is shop
      name is storefront
      name is part
      name is CANARY-credentials-of-a-dependency
      item is CANARY-credentials-in-a-list

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all secrets --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: secrets/templates/secret.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-stored}
      ---
      # Source: secrets/templates/secret.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data: {text: no-secret}

  - run: helm template secrets ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: secrets/templates/secret.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: credentials}
      stringData: {token: CANARY-credentials-rendered}
      ---
      # Source: secrets/templates/secret.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain, annotations: {about: Secret}}
      data: {text: no-secret}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-21>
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
          {"name":["v1","Secret","shop","credentials"],"object":{"apiVersion":"v1","data":{"token":"Q0FOQVJZLWNyZWRlbnRpYWxzLWxpdmU="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"secrets","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:token":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-10>"}],"name":"credentials","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","plain"],"object":{"apiVersion":"v1","data":{"text":"no-secret"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"secrets","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:text":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"plain","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.secrets.v2"],"object":{}}
      MANIFEST:

  - run: helm version --short
    in: <root>/telling
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all telling --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/telling
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template telling ./ --namespace=shop --validate --dry-run=server
    in: <root>/telling
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (telling/templates/fail.yaml:1:4): 
      1 no-secret
      2 CANARY-credentials-stored
      3 CANARY-credentials-live
      4 CANARY-credentials-rendered

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/unnamed
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all unnamed --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unnamed
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unnamed ./ --namespace=shop --validate --dry-run=server
    in: <root>/unnamed
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: Unable to continue with install: could not get information about the resource ConfigMap "" in namespace "shop": resource name may not be empty
  - run: helm version --short
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all unreadable --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unreadable ./ --namespace=shop --validate --dry-run=server
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: cannot load values.yaml: error converting YAML to JSON: yaml: line 2: did not find expected ',' or ']'

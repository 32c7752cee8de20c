format: 2
scenario: registry-upgrade
description: A chart from an OCI registry. A newer version changes nothing until the stack names it.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:b68258de045d5525dced6dae80e463352847cf700a78eb2c6e95c5fe977e12e8
scenario_digest: sha256:c9cc8c4307c96a3946cc3bc583bff86d
steps:
- preview: pinned
  files:
    charts/base/Chart.yaml: |
      apiVersion: v2
      name: base
      description: What every part of the shop has.
      version: 1.1.0
    charts/base/templates/base.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-base
      data:
        owner: {{ .Values.owner | quote }}
    charts/base/values.yaml: |
      owner: CANARY-base-heir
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
    sluiceway.yaml: |
      stacks:
      - path: .
        tool: helm
        options:
          release: shop
          namespace: shop
          chart: oci://registry.test:5000/charts/base
          version: 1.0.0
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all shop --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---
      ---
      # Source: base/templates/base.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: shop-base
      data:
        owner: "CANARY-base-owner"


  - run: helm show chart oci://registry.test:5000/charts/base --version=1.0.0
    env: {TMPDIR: <tmp>}
    stdout: |+
      apiVersion: v2
      description: What every part of the shop has.
      name: base
      version: 1.0.0

    stderr: &show |
      Pulled: registry.test:5000/charts/base:1.0.0
      Digest: sha256:a14ccb6aa89aba626fd8c74350ea4266a8be15d38235387b082f2ab5d0658ccc
  - run: helm template shop oci://registry.test:5000/charts/base --namespace=shop --version=1.0.0 --is-upgrade --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: base/templates/base.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: shop-base
      data:
        owner: "CANARY-base-owner"
    stderr: *show
- deploy: deploy
  files:
    sluiceway.yaml: |
      stacks:
      - path: .
        tool: helm
        options:
          release: shop
          namespace: shop
          chart: oci://registry.test:5000/charts/base
          version: 1.1.0
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all shop --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm show chart oci://registry.test:5000/charts/base --version=1.1.0
    env: {TMPDIR: <tmp>}
    stdout: |+
      apiVersion: v2
      description: What every part of the shop has.
      name: base
      version: 1.1.0

    stderr: &show-2 |
      Pulled: registry.test:5000/charts/base:1.1.0
      Digest: sha256:53f80d1481a9af494e6a29c8cf649cc251f0c2875c9a79caed7114864fd0c50b
  - run: helm template shop oci://registry.test:5000/charts/base --namespace=shop --version=1.1.0 --is-upgrade --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: base/templates/base.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: shop-base
      data:
        owner: "CANARY-base-heir"
    stderr: *show-2
  - run: helm template shop oci://registry.test:5000/charts/base --namespace=shop --version=1.1.0 --is-upgrade --disable-openapi-validation --dry-run=server --skip-schema-validation
    env: {TMPDIR: <tmp>}
    stdout: *template
    stderr: *show-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","shop-base"],"object":{"apiVersion":"v1","data":{"owner":"CANARY-base-owner"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"shop","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:owner":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"shop-base","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.shop.v2"],"object":{}}

      MANIFEST:

  - run: helm template shop oci://registry.test:5000/charts/base --namespace=shop --version=1.1.0 --is-upgrade --disable-openapi-validation --dry-run=server
    env: {TMPDIR: <tmp>}
    stdout: *template
    stderr: *show-2
  - run: helm history shop --namespace=shop --output=json
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-2>","status":"deployed","chart":"base-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","shop-base"],"object":{"apiVersion":"v1","data":{"owner":"CANARY-base-owner"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"shop","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:owner":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"shop-base","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade shop oci://registry.test:5000/charts/base --namespace=shop --version=1.1.0 --install --reset-values --rollback-on-failure --hide-notes --skip-crds
    env: {TMPDIR: <tmp>}
    stdout: |
      Pulled: registry.test:5000/charts/base:1.1.0
      Digest: sha256:53f80d1481a9af494e6a29c8cf649cc251f0c2875c9a79caed7114864fd0c50b
      Release "shop" has been upgraded. Happy Helming!
      NAME: shop
      LAST DEPLOYED: <time-step-8>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
      TEST SUITE: None
  - run: helm history shop --namespace=shop --output=json
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-2>","status":"superseded","chart":"base-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-8>","status":"deployed","chart":"base-1.1.0","app_version":"","description":"Upgrade complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","shop-base"],"object":{"apiVersion":"v1","data":{"owner":"CANARY-base-heir"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"shop","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:owner":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"shop-base","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:


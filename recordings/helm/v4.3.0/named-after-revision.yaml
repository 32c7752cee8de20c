format: 2
scenario: named-after-revision
description: An object is named after the revision. Each deploy deletes one and creates the next, and the row names both.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:5d381a632baff4094894adbdae1944a373201caa4dfb6645ea7c0319bd8ee55b
scenario_digest: sha256:836098e88301692317ee2e01986ca9e0
steps:
- deploy: deploy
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
    charts/web/templates/run.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-{{ .Release.Revision }}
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
      - path: charts/web
        tool: helm
        options:
          release: web
          namespace: shop
          chart: ./
          valuesFiles:
          - values-shop.yaml
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all web --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 { ? "banner": , ? "credentials": { ? "password": , ? "token": ,  }, ? "greeting": , ? "logLevel": , ? "note": , ? "page": , ? "replicas": ,  }
      ---
      ---
      # Source: web/templates/credentials.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: web-credentials
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      type: Opaque
      data:
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu

      ---
      # Source: web/templates/run.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-1

      ---
      # Source: web/templates/settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web-settings
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      data:
        greeting: "hello from CANARY-settings-greeting"
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
          

      ---
      # Source: web/templates/service.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        annotations:
          example.com/note: "CANARY-service-note"
      spec:
        selector:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        ports:
          - name: http
            port: 80
            targetPort: http

      ---
      # Source: web/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
            app.kubernetes.io/instance: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
              app.kubernetes.io/instance: web
          spec:
            containers:
              - name: web
                image: "docker.io/library/nginx:1.29.1"
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: web-settings
                        key: greeting
                  - name: BANNER
                    value: "CANARY-web-banner"
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: web-credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi


      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web-released
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        annotations:
          helm.sh/hook: post-install,post-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
      data:
        version: "1.29.1"
        banner: "CANARY-web-banner"

  - run: helm template web ./ --namespace=shop --is-upgrade --dry-run=server --values=values-shop.yaml
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: &template |+
      ---
      # Source: web/templates/credentials.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: web-credentials
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      type: Opaque
      data:
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu

      ---
      # Source: web/templates/run.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-1

      ---
      # Source: web/templates/settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web-settings
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      data:
        greeting: "hello from CANARY-settings-greeting"
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
          

      ---
      # Source: web/templates/service.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        annotations:
          example.com/note: "CANARY-service-note"
      spec:
        selector:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        ports:
          - name: http
            port: 80
            targetPort: http

      ---
      # Source: web/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
            app.kubernetes.io/instance: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
              app.kubernetes.io/instance: web
          spec:
            containers:
              - name: web
                image: "docker.io/library/nginx:1.29.1"
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: web-settings
                        key: greeting
                  - name: BANNER
                    value: "CANARY-web-banner"
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: web-credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
      ---
      # Source: web/templates/released.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web-released
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        annotations:
          helm.sh/hook: post-install,post-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
      data:
        version: "1.29.1"
        banner: "CANARY-web-banner"

  - run: helm upgrade web ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json --values=values-shop.yaml
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: &upgrade |
      {"name":"web","info":{"first_deployed":"<time-step-2>","last_deployed":"<time-step-3>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"web","version":"1.0.0","description":"The shop's web server.","apiVersion":"v2","appVersion":"1.29.1"},"lock":null,"templates":[{"name":"templates/_labels.tpl","data":"e3stIGRlZmluZSAid2ViLmxhYmVscyIgLX19CmFwcC5rdWJlcm5ldGVzLmlvL25hbWU6IHt7IC5DaGFydC5OYW1lIH19CmFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlOiB7eyAuUmVsZWFzZS5OYW1lIH19Cnt7LSBlbmQgfX0K","modtime":"<file-time>"},{"name":"templates/credentials.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogU2VjcmV0Cm1ldGFkYXRhOgogIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tY3JlZGVudGlhbHMKICBsYWJlbHM6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQp0eXBlOiBPcGFxdWUKZGF0YToKICBwYXNzd29yZDoge3sgLlZhbHVlcy5jcmVkZW50aWFscy5wYXNzd29yZCB8IGI2NGVuYyB9fQogIHRva2VuOiB7eyAuVmFsdWVzLmNyZWRlbnRpYWxzLnRva2VuIHwgYjY0ZW5jIH19Cg==","modtime":"<file-time>"},{"name":"templates/deployment.yaml","data":"YXBpVmVyc2lvbjogYXBwcy92MQpraW5kOiBEZXBsb3ltZW50Cm1ldGFkYXRhOgogIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0KICBsYWJlbHM6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQpzcGVjOgogIHJlcGxpY2FzOiB7eyAuVmFsdWVzLnJlcGxpY2FzIH19CiAgc2VsZWN0b3I6CiAgICBtYXRjaExhYmVsczoKICAgICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDYgfX0KICB0ZW1wbGF0ZToKICAgIG1ldGFkYXRhOgogICAgICBsYWJlbHM6CiAgICAgICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDggfX0KICAgIHNwZWM6CiAgICAgIGNvbnRhaW5lcnM6CiAgICAgICAgLSBuYW1lOiB3ZWIKICAgICAgICAgIGltYWdlOiAie3sgLlZhbHVlcy5pbWFnZS5yZXBvc2l0b3J5IH19Ont7IC5WYWx1ZXMuaW1hZ2UudGFnIH19IgogICAgICAgICAgcG9ydHM6CiAgICAgICAgICAgIC0gbmFtZTogaHR0cAogICAgICAgICAgICAgIGNvbnRhaW5lclBvcnQ6IDgwCiAgICAgICAgICBlbnY6CiAgICAgICAgICAgIC0gbmFtZTogR1JFRVRJTkcKICAgICAgICAgICAgICB2YWx1ZUZyb206CiAgICAgICAgICAgICAgICBjb25maWdNYXBLZXlSZWY6CiAgICAgICAgICAgICAgICAgIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tc2V0dGluZ3MKICAgICAgICAgICAgICAgICAga2V5OiBncmVldGluZwogICAgICAgICAgICAtIG5hbWU6IEJBTk5FUgogICAgICAgICAgICAgIHZhbHVlOiB7eyAuVmFsdWVzLmJhbm5lciB8IHF1b3RlIH19CiAgICAgICAgICAgIC0gbmFtZTogUEFTU1dPUkQKICAgICAgICAgICAgICB2YWx1ZUZyb206CiAgICAgICAgICAgICAgICBzZWNyZXRLZXlSZWY6CiAgICAgICAgICAgICAgICAgIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tY3JlZGVudGlhbHMKICAgICAgICAgICAgICAgICAga2V5OiBwYXNzd29yZAogICAgICAgICAgcmVzb3VyY2VzOgogICAgICAgICAgICByZXF1ZXN0czoKICAgICAgICAgICAgICBjcHU6IDUwbQogICAgICAgICAgICAgIG1lbW9yeTogNjRNaQo=","modtime":"<file-time>"},{"name":"templates/released.yaml","data":"e3stIC8qIEEgaG9vazogaGVsbSBtYWtlcyBpdCBhbmV3IGFmdGVyIGVhY2ggaW5zdGFsbCBhbmQgdXBncmFkZSwgYW5kIHJlbW92ZXMgaXQgb25jZSBpdCBpcyB0aGVyZS4gKi8gLX19CmFwaVZlcnNpb246IHYxCmtpbmQ6IENvbmZpZ01hcAptZXRhZGF0YToKICBuYW1lOiB7eyAuUmVsZWFzZS5OYW1lIH19LXJlbGVhc2VkCiAgbGFiZWxzOgogICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDQgfX0KICBhbm5vdGF0aW9uczoKICAgIGhlbG0uc2gvaG9vazogcG9zdC1pbnN0YWxsLHBvc3QtdXBncmFkZQogICAgaGVsbS5zaC9ob29rLWRlbGV0ZS1wb2xpY3k6IGJlZm9yZS1ob29rLWNyZWF0aW9uLGhvb2stc3VjY2VlZGVkCmRhdGE6CiAgdmVyc2lvbjoge3sgLkNoYXJ0LkFwcFZlcnNpb24gfCBxdW90ZSB9fQogIGJhbm5lcjoge3sgLlZhbHVlcy5iYW5uZXIgfCBxdW90ZSB9fQo=","modtime":"<file-time>"},{"name":"templates/run.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fQo=","modtime":"<file-time>"},{"name":"templates/service.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogU2VydmljZQptZXRhZGF0YToKICBuYW1lOiB7eyAuUmVsZWFzZS5OYW1lIH19CiAgbGFiZWxzOgogICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDQgfX0KICBhbm5vdGF0aW9uczoKICAgIGV4YW1wbGUuY29tL25vdGU6IHt7IC5WYWx1ZXMubm90ZSB8IHF1b3RlIH19CnNwZWM6CiAgc2VsZWN0b3I6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQogIHBvcnRzOgogICAgLSBuYW1lOiBodHRwCiAgICAgIHBvcnQ6IHt7IC5WYWx1ZXMucG9ydCB9fQogICAgICB0YXJnZXRQb3J0OiBodHRwCg==","modtime":"<file-time>"},{"name":"templates/settings.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tc2V0dGluZ3MKICBsYWJlbHM6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQpkYXRhOgogIGdyZWV0aW5nOiB7eyAuVmFsdWVzLmdyZWV0aW5nIHwgcXVvdGUgfX0KICBsb2ctbGV2ZWw6IHt7IC5WYWx1ZXMubG9nTGV2ZWwgfX0KICBwYWdlLmh0bWw6IHwKICAgIHt7LSAuVmFsdWVzLnBhZ2UgfCBuaW5kZW50IDQgfX0K","modtime":"<file-time>"}],"values":{"banner":"CANARY-values-banner","credentials":{"password":"CANARY-credentials-default","token":"CANARY-credentials-default"},"greeting":"hello from CANARY-values-greeting","image":{"repository":"docker.io/library/nginx","tag":"1.29.1"},"logLevel":"warn","note":"CANARY-values-note","page":"\u003ch1\u003eCANARY-values-page\u003c/h1\u003e","port":80,"replicas":1},"schema":null,"schemamodtime":"<file-time>","files":[{"name":"values-shop.yaml","data":"IyBXaGF0IHRoZSBzaG9wIHNldHMsIG9uIHRvcCBvZiB2YWx1ZXMueWFtbC4KcmVwbGljYXM6IDIKbG9nTGV2ZWw6IGluZm8KZ3JlZXRpbmc6IGhlbGxvIGZyb20gQ0FOQVJZLXNldHRpbmdzLWdyZWV0aW5nCnBhZ2U6IHwKICA8aDE+Q0FOQVJZLXNldHRpbmdzLXBhZ2U8L2gxPgogIDxwPkEgdmFsdWUgb2Ygc2V2ZXJhbCBsaW5lcy48L3A+CmJhbm5lcjogQ0FOQVJZLXdlYi1iYW5uZXIKbm90ZTogQ0FOQVJZLXNlcnZpY2Utbm90ZQpjcmVkZW50aWFsczoKICBwYXNzd29yZDogQ0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3JkCiAgdG9rZW46IENBTkFSWS1jcmVkZW50aWFscy10b2tlbgo=","modtime":"<file-time>"}],"modtime":"<file-time>"},"config":{"banner":"CANARY-web-banner","credentials":{"password":"CANARY-credentials-password","token":"CANARY-credentials-token"},"greeting":"hello from CANARY-settings-greeting","logLevel":"info","note":"CANARY-service-note","page":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n","replicas":2},"manifest":"---\n# Source: web/templates/credentials.yaml\napiVersion: v1\nkind: Secret\nmetadata:\n  name: web-credentials\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\ntype: Opaque\ndata:\n  password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk\n  token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu\n\n---\n# Source: web/templates/run.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: run-2\n\n---\n# Source: web/templates/settings.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-settings\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\ndata:\n  greeting: \"hello from CANARY-settings-greeting\"\n  log-level: info\n  page.html: |\n    \u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n    \u003cp\u003eA value of several lines.\u003c/p\u003e\n    \n\n---\n# Source: web/templates/service.yaml\napiVersion: v1\nkind: Service\nmetadata:\n  name: web\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\n  annotations:\n    example.com/note: \"CANARY-service-note\"\nspec:\n  selector:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\n  ports:\n    - name: http\n      port: 80\n      targetPort: http\n\n---\n# Source: web/templates/deployment.yaml\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app.kubernetes.io/name: web\n      app.kubernetes.io/instance: web\n  template:\n    metadata:\n      labels:\n        app.kubernetes.io/name: web\n        app.kubernetes.io/instance: web\n    spec:\n      containers:\n        - name: web\n          image: \"docker.io/library/nginx:1.29.1\"\n          ports:\n            - name: http\n              containerPort: 80\n          env:\n            - name: GREETING\n              valueFrom:\n                configMapKeyRef:\n                  name: web-settings\n                  key: greeting\n            - name: BANNER\n              value: \"CANARY-web-banner\"\n            - name: PASSWORD\n              valueFrom:\n                secretKeyRef:\n                  name: web-credentials\n                  key: password\n          resources:\n            requests:\n              cpu: 50m\n              memory: 64Mi\n\n","hooks":[{"name":"web-released","kind":"ConfigMap","path":"web/templates/released.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-released\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\n  annotations:\n    helm.sh/hook: post-install,post-upgrade\n    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded\ndata:\n  version: \"1.29.1\"\n  banner: \"CANARY-web-banner\"\n","events":["post-install","post-upgrade"],"last_run":{"phase":""},"delete_policies":["before-hook-creation","hook-succeeded"]}],"version":2,"namespace":"shop","apply_method":"ssa"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["v1","Secret","shop","web-credentials"],"object":{"apiVersion":"v1","data":{"password":"Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk","token":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:password":{},"f:token":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-credentials","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","run-2"],"object":{}}
          {"name":["v1","ConfigMap","shop","web-settings"],"object":{"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:greeting":{},"f:log-level":{},"f:page.html":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-settings","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Service","shop","web"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"example.com/note":"CANARY-service-note","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/note":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-3>"},"spec":{"clusterIP":"<cluster-ip-1>","clusterIPs":["<cluster-ip-1>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":"http"}],"selector":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"BANNER\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"GREETING\"}":{".":{},"f:name":{},"f:valueFrom":{"f:configMapKeyRef":{}}},"k:{\"name\":\"PASSWORD\"}":{".":{},"f:name":{},"f:valueFrom":{"f:secretKeyRef":{}}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:resources":{"f:requests":{"f:cpu":{},"f:memory":{}}}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-4>"},"spec":{"progressDeadlineSeconds":600,"replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"spec":{"containers":[{"env":[{"name":"GREETING","valueFrom":{"configMapKeyRef":{"key":"greeting","name":"web-settings"}}},{"name":"BANNER","value":"CANARY-web-banner"},{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"password","name":"web-credentials"}}}],"image":"docker.io/library/nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"}],"resources":{"requests":{"cpu":"50m","memory":"64Mi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","web-released"],"object":{}}
          {"name":["v1","ConfigMap","shop","run-1"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"run-1","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","labels":{"modifiedAt":"<time-step-2>","name":"web","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-2>"}],"name":"sh.helm.release.v1.web.v1","namespace":"shop","uid":"<uid-7>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm upgrade web ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json --values=values-shop.yaml
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: *upgrade
  - run: helm history web --namespace=shop --output=json
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-2>","status":"deployed","chart":"web-1.0.0","app_version":"1.29.1","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["v1","Secret","shop","web-credentials"],"object":{"apiVersion":"v1","data":{"password":"Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk","token":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:password":{},"f:token":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-credentials","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","run-2"],"object":{}}
          {"name":["v1","ConfigMap","shop","web-settings"],"object":{"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:greeting":{},"f:log-level":{},"f:page.html":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-settings","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Service","shop","web"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"example.com/note":"CANARY-service-note","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/note":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-3>"},"spec":{"clusterIP":"<cluster-ip-1>","clusterIPs":["<cluster-ip-1>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":"http"}],"selector":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"BANNER\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"GREETING\"}":{".":{},"f:name":{},"f:valueFrom":{"f:configMapKeyRef":{}}},"k:{\"name\":\"PASSWORD\"}":{".":{},"f:name":{},"f:valueFrom":{"f:secretKeyRef":{}}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:resources":{"f:requests":{"f:cpu":{},"f:memory":{}}}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-4>"},"spec":{"progressDeadlineSeconds":600,"replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"spec":{"containers":[{"env":[{"name":"GREETING","valueFrom":{"configMapKeyRef":{"key":"greeting","name":"web-settings"}}},{"name":"BANNER","value":"CANARY-web-banner"},{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"password","name":"web-credentials"}}}],"image":"docker.io/library/nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"}],"resources":{"requests":{"cpu":"50m","memory":"64Mi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","web-released"],"object":{}}
          {"name":["v1","ConfigMap","shop","run-1"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"run-1","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","labels":{"modifiedAt":"<time-step-2>","name":"web","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-2>"}],"name":"sh.helm.release.v1.web.v1","namespace":"shop","uid":"<uid-7>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade web ./ --namespace=shop --install --reset-values --rollback-on-failure --hide-notes --values=values-shop.yaml --skip-crds
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "web" has been upgraded. Happy Helming!
      NAME: web
      LAST DEPLOYED: <time-step-3>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
      TEST SUITE: None
  - run: helm history web --namespace=shop --output=json
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-2>","status":"superseded","chart":"web-1.0.0","app_version":"1.29.1","description":"Install complete"},{"revision":2,"updated":"<time-step-3>","status":"deployed","chart":"web-1.0.0","app_version":"1.29.1","description":"Upgrade complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["v1","Secret","shop","web-credentials"],"object":{"apiVersion":"v1","data":{"password":"Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk","token":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:password":{},"f:token":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-credentials","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","run-2"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"run-2","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","web-settings"],"object":{"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:greeting":{},"f:log-level":{},"f:page.html":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-settings","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Service","shop","web"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"example.com/note":"CANARY-service-note","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/note":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-3>"},"spec":{"clusterIP":"<cluster-ip-1>","clusterIPs":["<cluster-ip-1>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":"http"}],"selector":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"BANNER\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"GREETING\"}":{".":{},"f:name":{},"f:valueFrom":{"f:configMapKeyRef":{}}},"k:{\"name\":\"PASSWORD\"}":{".":{},"f:name":{},"f:valueFrom":{"f:secretKeyRef":{}}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:resources":{"f:requests":{"f:cpu":{},"f:memory":{}}}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-4>"},"spec":{"progressDeadlineSeconds":600,"replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"spec":{"containers":[{"env":[{"name":"GREETING","valueFrom":{"configMapKeyRef":{"key":"greeting","name":"web-settings"}}},{"name":"BANNER","value":"CANARY-web-banner"},{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"password","name":"web-credentials"}}}],"image":"docker.io/library/nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"}],"resources":{"requests":{"cpu":"50m","memory":"64Mi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","web-released"],"object":{}}
          {"name":["v1","ConfigMap","shop","run-1"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-2>","labels":{"modifiedAt":"<time-step-2>","name":"web","owner":"helm","status":"superseded","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-3>"}],"name":"sh.helm.release.v1.web.v1","namespace":"shop","uid":"<uid-7>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

- preview: after
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all web --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 2 { ? "banner": , ? "credentials": { ? "password": , ? "token": ,  }, ? "greeting": , ? "logLevel": , ? "note": , ? "page": , ? "replicas": ,  }
      ---
      ---
      # Source: web/templates/credentials.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: web-credentials
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      type: Opaque
      data:
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu

      ---
      # Source: web/templates/run.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: run-2

      ---
      # Source: web/templates/settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web-settings
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      data:
        greeting: "hello from CANARY-settings-greeting"
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
          

      ---
      # Source: web/templates/service.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        annotations:
          example.com/note: "CANARY-service-note"
      spec:
        selector:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        ports:
          - name: http
            port: 80
            targetPort: http

      ---
      # Source: web/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
            app.kubernetes.io/instance: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
              app.kubernetes.io/instance: web
          spec:
            containers:
              - name: web
                image: "docker.io/library/nginx:1.29.1"
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: web-settings
                        key: greeting
                  - name: BANNER
                    value: "CANARY-web-banner"
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: web-credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi


      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web-released
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
        annotations:
          helm.sh/hook: post-install,post-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
      data:
        version: "1.29.1"
        banner: "CANARY-web-banner"

  - run: helm template web ./ --namespace=shop --is-upgrade --dry-run=server --values=values-shop.yaml
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm upgrade web ./ --namespace=shop --dry-run=server --reset-values --disable-openapi-validation --output=json --values=values-shop.yaml
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"web","info":{"first_deployed":"<time-step-2>","last_deployed":"<time-step-4>","description":"Dry run complete","status":"pending-upgrade"},"chart":{"metadata":{"name":"web","version":"1.0.0","description":"The shop's web server.","apiVersion":"v2","appVersion":"1.29.1"},"lock":null,"templates":[{"name":"templates/_labels.tpl","data":"e3stIGRlZmluZSAid2ViLmxhYmVscyIgLX19CmFwcC5rdWJlcm5ldGVzLmlvL25hbWU6IHt7IC5DaGFydC5OYW1lIH19CmFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlOiB7eyAuUmVsZWFzZS5OYW1lIH19Cnt7LSBlbmQgfX0K","modtime":"<file-time>"},{"name":"templates/credentials.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogU2VjcmV0Cm1ldGFkYXRhOgogIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tY3JlZGVudGlhbHMKICBsYWJlbHM6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQp0eXBlOiBPcGFxdWUKZGF0YToKICBwYXNzd29yZDoge3sgLlZhbHVlcy5jcmVkZW50aWFscy5wYXNzd29yZCB8IGI2NGVuYyB9fQogIHRva2VuOiB7eyAuVmFsdWVzLmNyZWRlbnRpYWxzLnRva2VuIHwgYjY0ZW5jIH19Cg==","modtime":"<file-time>"},{"name":"templates/deployment.yaml","data":"YXBpVmVyc2lvbjogYXBwcy92MQpraW5kOiBEZXBsb3ltZW50Cm1ldGFkYXRhOgogIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0KICBsYWJlbHM6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQpzcGVjOgogIHJlcGxpY2FzOiB7eyAuVmFsdWVzLnJlcGxpY2FzIH19CiAgc2VsZWN0b3I6CiAgICBtYXRjaExhYmVsczoKICAgICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDYgfX0KICB0ZW1wbGF0ZToKICAgIG1ldGFkYXRhOgogICAgICBsYWJlbHM6CiAgICAgICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDggfX0KICAgIHNwZWM6CiAgICAgIGNvbnRhaW5lcnM6CiAgICAgICAgLSBuYW1lOiB3ZWIKICAgICAgICAgIGltYWdlOiAie3sgLlZhbHVlcy5pbWFnZS5yZXBvc2l0b3J5IH19Ont7IC5WYWx1ZXMuaW1hZ2UudGFnIH19IgogICAgICAgICAgcG9ydHM6CiAgICAgICAgICAgIC0gbmFtZTogaHR0cAogICAgICAgICAgICAgIGNvbnRhaW5lclBvcnQ6IDgwCiAgICAgICAgICBlbnY6CiAgICAgICAgICAgIC0gbmFtZTogR1JFRVRJTkcKICAgICAgICAgICAgICB2YWx1ZUZyb206CiAgICAgICAgICAgICAgICBjb25maWdNYXBLZXlSZWY6CiAgICAgICAgICAgICAgICAgIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tc2V0dGluZ3MKICAgICAgICAgICAgICAgICAga2V5OiBncmVldGluZwogICAgICAgICAgICAtIG5hbWU6IEJBTk5FUgogICAgICAgICAgICAgIHZhbHVlOiB7eyAuVmFsdWVzLmJhbm5lciB8IHF1b3RlIH19CiAgICAgICAgICAgIC0gbmFtZTogUEFTU1dPUkQKICAgICAgICAgICAgICB2YWx1ZUZyb206CiAgICAgICAgICAgICAgICBzZWNyZXRLZXlSZWY6CiAgICAgICAgICAgICAgICAgIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tY3JlZGVudGlhbHMKICAgICAgICAgICAgICAgICAga2V5OiBwYXNzd29yZAogICAgICAgICAgcmVzb3VyY2VzOgogICAgICAgICAgICByZXF1ZXN0czoKICAgICAgICAgICAgICBjcHU6IDUwbQogICAgICAgICAgICAgIG1lbW9yeTogNjRNaQo=","modtime":"<file-time>"},{"name":"templates/released.yaml","data":"e3stIC8qIEEgaG9vazogaGVsbSBtYWtlcyBpdCBhbmV3IGFmdGVyIGVhY2ggaW5zdGFsbCBhbmQgdXBncmFkZSwgYW5kIHJlbW92ZXMgaXQgb25jZSBpdCBpcyB0aGVyZS4gKi8gLX19CmFwaVZlcnNpb246IHYxCmtpbmQ6IENvbmZpZ01hcAptZXRhZGF0YToKICBuYW1lOiB7eyAuUmVsZWFzZS5OYW1lIH19LXJlbGVhc2VkCiAgbGFiZWxzOgogICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDQgfX0KICBhbm5vdGF0aW9uczoKICAgIGhlbG0uc2gvaG9vazogcG9zdC1pbnN0YWxsLHBvc3QtdXBncmFkZQogICAgaGVsbS5zaC9ob29rLWRlbGV0ZS1wb2xpY3k6IGJlZm9yZS1ob29rLWNyZWF0aW9uLGhvb2stc3VjY2VlZGVkCmRhdGE6CiAgdmVyc2lvbjoge3sgLkNoYXJ0LkFwcFZlcnNpb24gfCBxdW90ZSB9fQogIGJhbm5lcjoge3sgLlZhbHVlcy5iYW5uZXIgfCBxdW90ZSB9fQo=","modtime":"<file-time>"},{"name":"templates/run.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHJ1bi17eyAuUmVsZWFzZS5SZXZpc2lvbiB9fQo=","modtime":"<file-time>"},{"name":"templates/service.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogU2VydmljZQptZXRhZGF0YToKICBuYW1lOiB7eyAuUmVsZWFzZS5OYW1lIH19CiAgbGFiZWxzOgogICAge3stIGluY2x1ZGUgIndlYi5sYWJlbHMiIC4gfCBuaW5kZW50IDQgfX0KICBhbm5vdGF0aW9uczoKICAgIGV4YW1wbGUuY29tL25vdGU6IHt7IC5WYWx1ZXMubm90ZSB8IHF1b3RlIH19CnNwZWM6CiAgc2VsZWN0b3I6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQogIHBvcnRzOgogICAgLSBuYW1lOiBodHRwCiAgICAgIHBvcnQ6IHt7IC5WYWx1ZXMucG9ydCB9fQogICAgICB0YXJnZXRQb3J0OiBodHRwCg==","modtime":"<file-time>"},{"name":"templates/settings.yaml","data":"YXBpVmVyc2lvbjogdjEKa2luZDogQ29uZmlnTWFwCm1ldGFkYXRhOgogIG5hbWU6IHt7IC5SZWxlYXNlLk5hbWUgfX0tc2V0dGluZ3MKICBsYWJlbHM6CiAgICB7ey0gaW5jbHVkZSAid2ViLmxhYmVscyIgLiB8IG5pbmRlbnQgNCB9fQpkYXRhOgogIGdyZWV0aW5nOiB7eyAuVmFsdWVzLmdyZWV0aW5nIHwgcXVvdGUgfX0KICBsb2ctbGV2ZWw6IHt7IC5WYWx1ZXMubG9nTGV2ZWwgfX0KICBwYWdlLmh0bWw6IHwKICAgIHt7LSAuVmFsdWVzLnBhZ2UgfCBuaW5kZW50IDQgfX0K","modtime":"<file-time>"}],"values":{"banner":"CANARY-values-banner","credentials":{"password":"CANARY-credentials-default","token":"CANARY-credentials-default"},"greeting":"hello from CANARY-values-greeting","image":{"repository":"docker.io/library/nginx","tag":"1.29.1"},"logLevel":"warn","note":"CANARY-values-note","page":"\u003ch1\u003eCANARY-values-page\u003c/h1\u003e","port":80,"replicas":1},"schema":null,"schemamodtime":"<file-time>","files":[{"name":"values-shop.yaml","data":"IyBXaGF0IHRoZSBzaG9wIHNldHMsIG9uIHRvcCBvZiB2YWx1ZXMueWFtbC4KcmVwbGljYXM6IDIKbG9nTGV2ZWw6IGluZm8KZ3JlZXRpbmc6IGhlbGxvIGZyb20gQ0FOQVJZLXNldHRpbmdzLWdyZWV0aW5nCnBhZ2U6IHwKICA8aDE+Q0FOQVJZLXNldHRpbmdzLXBhZ2U8L2gxPgogIDxwPkEgdmFsdWUgb2Ygc2V2ZXJhbCBsaW5lcy48L3A+CmJhbm5lcjogQ0FOQVJZLXdlYi1iYW5uZXIKbm90ZTogQ0FOQVJZLXNlcnZpY2Utbm90ZQpjcmVkZW50aWFsczoKICBwYXNzd29yZDogQ0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3JkCiAgdG9rZW46IENBTkFSWS1jcmVkZW50aWFscy10b2tlbgo=","modtime":"<file-time>"}],"modtime":"<file-time>"},"config":{"banner":"CANARY-web-banner","credentials":{"password":"CANARY-credentials-password","token":"CANARY-credentials-token"},"greeting":"hello from CANARY-settings-greeting","logLevel":"info","note":"CANARY-service-note","page":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n","replicas":2},"manifest":"---\n# Source: web/templates/credentials.yaml\napiVersion: v1\nkind: Secret\nmetadata:\n  name: web-credentials\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\ntype: Opaque\ndata:\n  password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk\n  token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu\n\n---\n# Source: web/templates/run.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: run-3\n\n---\n# Source: web/templates/settings.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-settings\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\ndata:\n  greeting: \"hello from CANARY-settings-greeting\"\n  log-level: info\n  page.html: |\n    \u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n    \u003cp\u003eA value of several lines.\u003c/p\u003e\n    \n\n---\n# Source: web/templates/service.yaml\napiVersion: v1\nkind: Service\nmetadata:\n  name: web\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\n  annotations:\n    example.com/note: \"CANARY-service-note\"\nspec:\n  selector:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\n  ports:\n    - name: http\n      port: 80\n      targetPort: http\n\n---\n# Source: web/templates/deployment.yaml\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app.kubernetes.io/name: web\n      app.kubernetes.io/instance: web\n  template:\n    metadata:\n      labels:\n        app.kubernetes.io/name: web\n        app.kubernetes.io/instance: web\n    spec:\n      containers:\n        - name: web\n          image: \"docker.io/library/nginx:1.29.1\"\n          ports:\n            - name: http\n              containerPort: 80\n          env:\n            - name: GREETING\n              valueFrom:\n                configMapKeyRef:\n                  name: web-settings\n                  key: greeting\n            - name: BANNER\n              value: \"CANARY-web-banner\"\n            - name: PASSWORD\n              valueFrom:\n                secretKeyRef:\n                  name: web-credentials\n                  key: password\n          resources:\n            requests:\n              cpu: 50m\n              memory: 64Mi\n\n","hooks":[{"name":"web-released","kind":"ConfigMap","path":"web/templates/released.yaml","manifest":"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-released\n  labels:\n    app.kubernetes.io/name: web\n    app.kubernetes.io/instance: web\n  annotations:\n    helm.sh/hook: post-install,post-upgrade\n    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded\ndata:\n  version: \"1.29.1\"\n  banner: \"CANARY-web-banner\"\n","events":["post-install","post-upgrade"],"last_run":{"phase":""},"delete_policies":["before-hook-creation","hook-succeeded"]}],"version":3,"namespace":"shop","apply_method":"ssa"}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-4>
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
          {"name":["v1","Secret","shop","web-credentials"],"object":{"apiVersion":"v1","data":{"password":"Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk","token":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:password":{},"f:token":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-credentials","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","run-3"],"object":{}}
          {"name":["v1","ConfigMap","shop","web-settings"],"object":{"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:greeting":{},"f:log-level":{},"f:page.html":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web-settings","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Service","shop","web"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"example.com/note":"CANARY-service-note","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/note":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-3>"},"spec":{"clusterIP":"<cluster-ip-1>","clusterIPs":["<cluster-ip-1>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":"http"}],"selector":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"BANNER\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"GREETING\"}":{".":{},"f:name":{},"f:valueFrom":{"f:configMapKeyRef":{}}},"k:{\"name\":\"PASSWORD\"}":{".":{},"f:name":{},"f:valueFrom":{"f:secretKeyRef":{}}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:resources":{"f:requests":{"f:cpu":{},"f:memory":{}}}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"web","namespace":"shop","uid":"<uid-4>"},"spec":{"progressDeadlineSeconds":600,"replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"spec":{"containers":[{"env":[{"name":"GREETING","valueFrom":{"configMapKeyRef":{"key":"greeting","name":"web-settings"}}},{"name":"BANNER","value":"CANARY-web-banner"},{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"password","name":"web-credentials"}}}],"image":"docker.io/library/nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"}],"resources":{"requests":{"cpu":"50m","memory":"64Mi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","web-released"],"object":{}}
          {"name":["v1","ConfigMap","shop","run-2"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"run-2","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v3"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-3>","labels":{"modifiedAt":"<time-step-2>","name":"web","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-3>"}],"name":"sh.helm.release.v1.web.v2","namespace":"shop","uid":"<uid-9>"},"type":"helm.sh/release.v1"}}

      MANIFEST:


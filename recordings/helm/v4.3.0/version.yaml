format: 2
scenario: version
description: helm says which version it is. No cluster is reached.
repository: octo-org/shop
cluster: none
versions: {helm: v4.3.0, helm-diff: v3.15.11}
digest: sha256:18e32b179131f0ef11be49a0cfa4b4cc9ac58337aac0c0d173c4a1b0770ca690
steps:
- check_version: check_version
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
    sluiceway.yaml: |
      # Two releases for one namespace: a chart of its own, and one that is made of local charts two levels deep.
      stacks:
        - path: charts/web
          tool: helm
          options:
            release: web
            namespace: shop
            chart: ./
            valuesFiles: [values-shop.yaml]
        - path: charts/worker
          tool: helm
          options:
            release: worker
            namespace: shop
            chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0

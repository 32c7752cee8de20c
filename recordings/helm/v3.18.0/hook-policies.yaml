format: 2
scenario: hook-policies
description: Hooks with each delete policy meet what an install left of them. Helm 4 applies a hook over what is left, and Helm 3 fails on that. No hook may take the place of an object that is not this release's.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:63ad81cdaaf5c259e2e2a8574fe5831ecffec24c58728806a07f107decc8d985
scenario_digest: sha256:f27c0b7f9b33d23fb872f151f295558f
steps:
- preview: made-anew
  files:
    by-hand.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: made-by-hand}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: other}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: handed-over, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
    cases/Chart.yaml: |-
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/templates/hooks.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "{{ .Values.case }}"}
      {{- if eq .Values.case "install" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: labelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: removed-from-now-on, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-unchanged, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-changed, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {helm.sh/hook: "pre-install"}}
      {{- end }}
      {{- if eq .Values.case "made-anew" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: labelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: removed-from-now-on, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "before-hook-creation, Hook-Succeeded"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: handed-over, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: new-and-removed, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unknown-policy, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-suceeded"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unknown-event, annotations: {helm.sh/hook: "pre-upgarde"}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: will-hold-data, annotations: {helm.sh/hook: "pre-upgrade"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: holds-data-briefly, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: keeps-its-data, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires-at-once, annotations: {helm.sh/hook: "pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 0
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: never-cleared, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: bare-pod, annotations: {helm.sh/hook: "post-upgrade"}}
      spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}
      {{- end }}
      {{- if eq .Values.case "left-over" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-unchanged, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-changed, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      {{- end }}
      {{- if eq .Values.case "left-over-with-another-pod" }}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.2'}]}}
      {{- end }}
      {{- if eq .Values.case "left-over-and-edited" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: one}
      {{- end }}
      {{- if eq .Values.case "made-twice" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: before-and-after, annotations: {helm.sh/hook: "pre-upgrade,post-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cleared-between, annotations: {helm.sh/hook: "pre-upgrade,post-upgrade"}}
      {{- end }}
      {{- if eq .Values.case "not-ours" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: made-by-hand, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-upgrade"}}
      {{- end }}
    cases/values.yaml: |-
      case: made-anew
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
      stacks:
      - path: cases
        tool: helm
        options:
          release: cases
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "install"}

      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: labelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: removed-from-now-on, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-unchanged, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-changed, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install"}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {helm.sh/hook: "pre-install"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "made-anew"}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: labelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      data: {a: two}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: removed-from-now-on, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "before-hook-creation, Hook-Succeeded"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: "pre-install"}}
      data: {a: two}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: handed-over, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: new-and-removed, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unknown-policy, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-suceeded"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: will-hold-data, annotations: {helm.sh/hook: "pre-upgrade"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: holds-data-briefly, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: keeps-its-data, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: bare-pod, annotations: {helm.sh/hook: "post-upgrade"}}
      spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires-at-once, annotations: {helm.sh/hook: "pre-upgrade"}}
      spec:
        ttlSecondsAfterFinished: 0
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: never-cleared, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
    stderr: |
      manifest_sorter.go:199: info: skipping unknown hook: "pre-upgarde"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-8>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"case":"install"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:case":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"settings","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Namespace","","holds-data"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"holds-data"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"holds-data","uid":"<uid-2>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","unchanged"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"cases"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"labelled","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","removed-from-now-on"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"removed-from-now-on","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"only-of-install","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","handed-over"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"handed-over","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","new-and-removed"],"object":{}}
          {"name":["v1","ConfigMap","shop","unknown-policy"],"object":{}}
          {"name":["v1","PersistentVolumeClaim","shop","will-hold-data"],"object":{}}
          {"name":["v1","PersistentVolumeClaim","shop","holds-data-briefly"],"object":{}}
          {"name":["v1","PersistentVolumeClaim","shop","keeps-its-data"],"object":{}}
          {"name":["v1","Pod","shop","bare-pod"],"object":{}}
          {"name":["batch/v1","Job","shop","expires"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"expires","namespace":"shop","uid":"<uid-9>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":3600}}}
          {"name":["batch/v1","Job","shop","expires-at-once"],"object":{}}
          {"name":["batch/v1","Job","shop","never-cleared"],"object":{}}
          {"name":["v1","ConfigMap","shop","left-unchanged"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-unchanged","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","left-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-changed","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","left-and-edited"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-edited","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","annotated-for-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"annotated-for-another","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

- preview: left-over
  files:
    cases/values.yaml: |-
      case: left-over
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "left-over"}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: Namespace
      metadata: {name: holds-data, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-unchanged, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: one}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-changed, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: two}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.1'}]}}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-10>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"case":"install"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:case":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"settings","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Namespace","","holds-data"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"holds-data"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"holds-data","uid":"<uid-2>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","left-unchanged"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-unchanged","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","left-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-changed","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","unchanged"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["batch/v1","Job","shop","expires"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"expires","namespace":"shop","uid":"<uid-9>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":3600}}}
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"cases"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"labelled","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","removed-from-now-on"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"removed-from-now-on","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"only-of-install","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","left-and-edited"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-edited","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","annotated-for-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"annotated-for-another","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

- preview: left-over-with-another-pod
  files:
    cases/values.yaml: |-
      case: left-over-with-another-pod
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "left-over-with-another-pod"}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: expires, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      spec:
        ttlSecondsAfterFinished: 3600
        template: {spec: {restartPolicy: Never, containers: [{name: work, image: 'nginx:1.29.2'}]}}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"case":"install"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:case":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"settings","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["batch/v1","Job","shop","expires"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"expires","namespace":"shop","uid":"<uid-9>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":3600}}}
          {"name":["v1","Namespace","","holds-data"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"holds-data"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"holds-data","uid":"<uid-2>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","unchanged"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"cases"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"labelled","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","removed-from-now-on"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"removed-from-now-on","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"only-of-install","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","left-unchanged"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-unchanged","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","left-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-changed","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","left-and-edited"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-edited","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","annotated-for-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"annotated-for-another","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

- preview: left-over-and-edited
  files:
    cases/values.yaml: |-
      case: left-over-and-edited
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "left-over-and-edited"}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: left-and-edited, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      data: {a: one}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"case":"install"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:case":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"settings","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","left-and-edited"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-edited","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","Namespace","","holds-data"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"holds-data"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"holds-data","uid":"<uid-2>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","unchanged"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"cases"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"labelled","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","removed-from-now-on"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"removed-from-now-on","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"only-of-install","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","left-unchanged"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-unchanged","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","left-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-changed","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","annotated-for-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"annotated-for-another","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["batch/v1","Job","shop","expires"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"expires","namespace":"shop","uid":"<uid-9>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":3600}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

- preview: made-twice
  files:
    cases/values.yaml: |-
      case: made-twice
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "made-twice"}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: before-and-after, annotations: {helm.sh/hook: "pre-upgrade,post-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before, annotations: {helm.sh/hook: "pre-upgrade", helm.sh/hook-delete-policy: "hook-failed"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cleared-between, annotations: {helm.sh/hook: "pre-upgrade,post-upgrade"}}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"case":"install"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:case":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"settings","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","before-and-after"],"object":{}}
          {"name":["v1","ConfigMap","shop","only-before"],"object":{}}
          {"name":["v1","ConfigMap","shop","cleared-between"],"object":{}}
          {"name":["v1","Namespace","","holds-data"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"holds-data"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"holds-data","uid":"<uid-2>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","unchanged"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"cases"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"labelled","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","removed-from-now-on"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"removed-from-now-on","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"only-of-install","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","left-unchanged"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-unchanged","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","left-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-changed","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","left-and-edited"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-edited","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","annotated-for-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"annotated-for-another","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["batch/v1","Job","shop","expires"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"expires","namespace":"shop","uid":"<uid-9>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":3600}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

- preview: not-ours
  files:
    cases/values.yaml: |-
      case: not-ours
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {case: "not-ours"}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: made-by-hand, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: relabelled, labels: {app.kubernetes.io/instance: cases}, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotated-for-another, annotations: {helm.sh/hook: "pre-upgrade"}}
      ---
      # Source: cases/templates/hooks.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: unchanged, annotations: {helm.sh/hook: "pre-upgrade"}}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-18>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"case":"install"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:case":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"settings","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","made-by-hand"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-6>","managedFields":[],"name":"made-by-hand","namespace":"shop","uid":"<uid-17>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","annotated-for-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install","meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"annotated-for-another","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","unchanged"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","Namespace","","holds-data"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"holds-data"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:kubernetes.io/metadata.name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"holds-data","uid":"<uid-2>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["v1","ConfigMap","shop","labelled"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/instance":"cases"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"labelled","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","removed-from-now-on"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"removed-from-now-on","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"only-of-install","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","left-unchanged"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-unchanged","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","left-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-changed","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","left-and-edited"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"left-and-edited","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["batch/v1","Job","shop","expires"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"helm.sh/hook":"pre-install,pre-upgrade"},"creationTimestamp":"<time-step-4>","labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:ttlSecondsAfterFinished":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"expires","namespace":"shop","uid":"<uid-9>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-9>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-9>","batch.kubernetes.io/job-name":"expires","controller-uid":"<uid-9>","job-name":"expires"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"ttlSecondsAfterFinished":3600}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-16>"},"type":"helm.sh/release.v1"}}
      MANIFEST:


format: 2
scenario: job-failed
description: A Job fails while the deploy waits for it, and nothing is rolled back. Then the stack is in sync with a note, and its deploy fails again.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:f3cc276301426f89df9d577b7d66ac9ddf5923ca2d71a6c3982cc0528e1cd849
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
    jobs/Chart.yaml: |
      {apiVersion: v2, name: jobs, version: 1.0.0}
    jobs/templates/migrate.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        activeDeadlineSeconds: 8
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: none # so it has no pod, whose end the last look would race
            containers: [{name: migrate, image: docker.io/library/busybox:1.37.0, args: [CANARY-migrate]}]
    sluiceway.yaml: |
      stacks:
      - path: jobs
        tool: helm
        options:
          release: jobs
          namespace: shop
          chart: ./
          waitForJobs: true
          timeout: 7
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm version --short
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: "helm get all jobs --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template jobs ./ --namespace=shop --validate --dry-run=server
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: jobs/templates/migrate.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        activeDeadlineSeconds: 8
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: none # so it has no pod, whose end the last look would race
            containers: [{name: migrate, image: docker.io/library/busybox:1.37.0, args: [CANARY-migrate]}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["batch/v1","Job","shop","migrate"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:

  - run: helm template jobs ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm history jobs --namespace=shop --output=json
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["batch/v1","Job","shop","migrate"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade jobs ./ --namespace=shop --install --reset-values --atomic --hide-notes --skip-crds --timeout=420s
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "jobs" does not exist. Installing it now.
      NAME: jobs
      LAST DEPLOYED: <time-step-3>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 1
      TEST SUITE: None
  - run: helm history jobs --namespace=shop --output=json
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-3>","status":"deployed","chart":"jobs-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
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
          {"name":["batch/v1","Job","shop","migrate"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"migrate\"}":{".":{},"f:args":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"migrate","namespace":"shop","uid":"<uid-3>"},"spec":{"activeDeadlineSeconds":8,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-3>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-3>","job-name":"migrate"}},"spec":{"containers":[{"args":["CANARY-migrate"],"image":"docker.io/library/busybox:1.37.0","imagePullPolicy":"IfNotPresent","name":"migrate","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"migrate","namespace":"shop","uid":"<uid-3>"},"spec":{"activeDeadlineSeconds":8,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-3>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-3>","job-name":"migrate"}},"spec":{"containers":[{"args":["CANARY-migrate"],"image":"docker.io/library/busybox:1.37.0","imagePullPolicy":"IfNotPresent","name":"migrate","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-3>","terminating":0,"uncountedTerminatedPods":{}}}]}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-3>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[]}
      MANIFEST:

- preview: preview
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all jobs --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: &get-2 |+
      deployed 1 {  }
      ---
      ---
      # Source: jobs/templates/migrate.yaml
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        activeDeadlineSeconds: 8
        template:
          spec:
            restartPolicy: Never
            serviceAccountName: none # so it has no pod, whose end the last look would race
            containers: [{name: migrate, image: docker.io/library/busybox:1.37.0, args: [CANARY-migrate]}]

  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-4>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"migrate","namespace":"shop","uid":"<uid-3>"},"spec":{"activeDeadlineSeconds":8,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-3>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-3>","job-name":"migrate"}},"spec":{"containers":[{"args":["CANARY-migrate"],"image":"docker.io/library/busybox:1.37.0","imagePullPolicy":"IfNotPresent","name":"migrate","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-3>","terminating":0,"uncountedTerminatedPods":{}}}
      MANIFEST:

  - run: helm template jobs ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *template
- deploy: in-sync
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all jobs --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *get-2
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-5>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"migrate","namespace":"shop","uid":"<uid-3>"},"spec":{"activeDeadlineSeconds":8,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-3>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-3>","job-name":"migrate"}},"spec":{"containers":[{"args":["CANARY-migrate"],"image":"docker.io/library/busybox:1.37.0","imagePullPolicy":"IfNotPresent","name":"migrate","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-3>","terminating":0,"uncountedTerminatedPods":{}}}
      MANIFEST:

  - run: helm template jobs ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-5>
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
          {"name":["batch/v1","Job","shop","migrate"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:activeDeadlineSeconds":{},"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"migrate\"}":{".":{},"f:args":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"migrate","namespace":"shop","uid":"<uid-3>"},"spec":{"activeDeadlineSeconds":8,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-3>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-3>","job-name":"migrate"}},"spec":{"containers":[{"args":["CANARY-migrate"],"image":"docker.io/library/busybox:1.37.0","imagePullPolicy":"IfNotPresent","name":"migrate","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-3>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.jobs.v2"],"object":{}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-5>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"jobs","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"migrate","namespace":"shop","uid":"<uid-3>"},"spec":{"activeDeadlineSeconds":8,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-3>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-3>","batch.kubernetes.io/job-name":"migrate","controller-uid":"<uid-3>","job-name":"migrate"}},"spec":{"containers":[{"args":["CANARY-migrate"],"image":"docker.io/library/busybox:1.37.0","imagePullPolicy":"IfNotPresent","name":"migrate","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-3>","lastTransitionTime":"<time-step-3>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-3>","terminating":0,"uncountedTerminatedPods":{}}}]}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/jobs
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-5>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[]}
      MANIFEST:


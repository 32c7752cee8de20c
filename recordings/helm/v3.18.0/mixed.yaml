format: 2
scenario: mixed
description: Creates, updates and deletes in two releases at once, a Secret among them.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:69baff7c73695c68aad8cb8225d936a7f1ba639ce4409d5d503562d1489c6d5e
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
    charts/web/templates/mail.yaml: |
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: {{ .Release.Name }}-limits
      spec:
        limits:
          - type: Container
            default: {memory: 256Mi}
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: {{ .Release.Name }}-mail
      data:
        password: {{ "CANARY-mail-password" | b64enc }}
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
      replicas: 3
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
        length: 20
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
      v3.18.0
  - run: helm diff version
    stdout: |
      3.15.11
  - run: helm dependency build .
    in: <root>/charts/queue
    stdout: &dependency |
      Saving 1 charts
      Deleting outdated charts
  - run: helm dependency build .
    in: <root>/charts/worker
    stdout: *dependency
    stderr: |
      walk.go:75: found symbolic link in path: <root>/charts/queue/Chart.yaml resolves to <root>/charts/queue/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/charts/queue/templates resolves to <root>/charts/queue/templates. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/charts/queue/values.yaml resolves to <root>/charts/queue/values.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/charts/queue/Chart.yaml resolves to <root>/charts/queue/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/charts/queue/templates resolves to <root>/charts/queue/templates. Contents of linked file included and used
      walk.go:75: found symbolic link in path: <root>/charts/queue/values.yaml resolves to <root>/charts/queue/values.yaml. Contents of linked file included and used
  - run: helm version --short
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v3.18.0
  - run: "helm get all web --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |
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
  - run: helm template web ./ --namespace=shop --is-upgrade --validate --dry-run=server --values=values-shop.yaml
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: web/templates/mail.yaml
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: web-limits
      spec:
        limits:
          - type: Container
            default: {memory: 256Mi}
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
      # Source: web/templates/mail.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: web-mail
      data:
        password: Q0FOQVJZLW1haWwtcGFzc3dvcmQ=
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
      # Source: web/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
          app.kubernetes.io/instance: web
      spec:
        replicas: 3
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
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/charts/web
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-6>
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
          {"name":["v1","LimitRange","shop","web-limits"],"object":{}}
          {"name":["v1","Secret","shop","web-credentials"],"object":{"apiVersion":"v1","data":{"password":"Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk","token":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:password":{},"f:token":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"web-credentials","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","web-mail"],"object":{}}
          {"name":["v1","ConfigMap","shop","web-settings"],"object":{"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:greeting":{},"f:log-level":{},"f:page.html":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"web-settings","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["apps/v1","Deployment","shop","web"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"BANNER\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"GREETING\"}":{".":{},"f:name":{},"f:valueFrom":{".":{},"f:configMapKeyRef":{}}},"k:{\"name\":\"PASSWORD\"}":{".":{},"f:name":{},"f:valueFrom":{".":{},"f:secretKeyRef":{}}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:ports":{".":{},"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{},"f:protocol":{}}},"f:resources":{".":{},"f:requests":{".":{},"f:cpu":{},"f:memory":{}}},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"web","namespace":"shop","uid":"<uid-3>"},"spec":{"progressDeadlineSeconds":600,"replicas":2,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"}},"spec":{"containers":[{"env":[{"name":"GREETING","valueFrom":{"configMapKeyRef":{"key":"greeting","name":"web-settings"}}},{"name":"BANNER","value":"CANARY-web-banner"},{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"password","name":"web-credentials"}}}],"image":"docker.io/library/nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"}],"resources":{"requests":{"cpu":"50m","memory":"64Mi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","web-released"],"object":{}}
          {"name":["v1","Service","shop","web"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"example.com/note":"CANARY-service-note","meta.helm.sh/release-name":"web","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/instance":"web","app.kubernetes.io/managed-by":"Helm","app.kubernetes.io/name":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:example.com/note":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{},"f:app.kubernetes.io/name":{}}},"f:spec":{"f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}},"f:selector":{},"f:sessionAffinity":{},"f:type":{}}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"web","namespace":"shop","uid":"<uid-4>"},"spec":{"clusterIP":"<cluster-ip-1>","clusterIPs":["<cluster-ip-1>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":"http"}],"selector":{"app.kubernetes.io/instance":"web","app.kubernetes.io/name":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.web.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-1>","labels":{"modifiedAt":"<time-step-1>","name":"web","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-1>"}],"name":"sh.helm.release.v1.web.v1","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/charts/worker
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all worker --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/charts/worker
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: worker/charts/queue/charts/base/templates/base.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-base
      data:
        owner: "CANARY-base-owner"
      ---
      # Source: worker/charts/queue/templates/queue.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-queue
      data:
        address: "CANARY-queue-address"
        length: "10"
      ---
      # Source: worker/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
        labels:
          app.kubernetes.io/instance: worker
      spec:
        replicas: 1
        selector:
          matchLabels:
            app.kubernetes.io/instance: worker
        template:
          metadata:
            labels:
              app.kubernetes.io/instance: worker
          spec:
            containers:
              - name: worker
                image: "docker.io/library/nginx:1.29.1"
                env:
                  - name: BANNER
                    value: "CANARY-worker-banner"
                  - name: QUEUE
                    valueFrom:
                      configMapKeyRef:
                        name: worker-queue
                        key: address

  - run: helm template worker ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/charts/worker
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: worker/charts/queue/charts/base/templates/base.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-base
      data:
        owner: "CANARY-base-owner"
      ---
      # Source: worker/charts/queue/templates/queue.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker-queue
      data:
        address: "CANARY-queue-address"
        length: "20"
      ---
      # Source: worker/templates/deployment.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
        labels:
          app.kubernetes.io/instance: worker
      spec:
        replicas: 1
        selector:
          matchLabels:
            app.kubernetes.io/instance: worker
        template:
          metadata:
            labels:
              app.kubernetes.io/instance: worker
          spec:
            containers:
              - name: worker
                image: "docker.io/library/nginx:1.29.1"
                env:
                  - name: BANNER
                    value: "CANARY-worker-banner"
                  - name: QUEUE
                    valueFrom:
                      configMapKeyRef:
                        name: worker-queue
                        key: address
    stderr: |
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/charts/worker/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./templates resolves to <root>/charts/worker/templates. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./values.yaml resolves to <root>/charts/worker/values.yaml. Contents of linked file included and used
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/charts/worker
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-6>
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
          {"name":["v1","ConfigMap","shop","worker-base"],"object":{"apiVersion":"v1","data":{"owner":"CANARY-base-owner"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"worker","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:owner":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"worker-base","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","worker-queue"],"object":{"apiVersion":"v1","data":{"address":"CANARY-queue-address","length":"10"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"worker","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:address":{},"f:length":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"worker-queue","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["apps/v1","Deployment","shop","worker"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"worker","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-1>","labels":{"app.kubernetes.io/instance":"worker","app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app.kubernetes.io/instance":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"worker\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"BANNER\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"QUEUE\"}":{".":{},"f:name":{},"f:valueFrom":{".":{},"f:configMapKeyRef":{}}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-1>"}],"name":"worker","namespace":"shop","uid":"<uid-9>"},"spec":{"progressDeadlineSeconds":600,"replicas":1,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app.kubernetes.io/instance":"worker"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app.kubernetes.io/instance":"worker"}},"spec":{"containers":[{"env":[{"name":"BANNER","value":"CANARY-worker-banner"},{"name":"QUEUE","valueFrom":{"configMapKeyRef":{"key":"address","name":"worker-queue"}}}],"image":"docker.io/library/nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"worker","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.worker.v2"],"object":{}}
      MANIFEST:


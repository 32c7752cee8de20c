format: 2
scenario: drawn-and-encrypted
description: 'Values that no approval can cover as they are: a chart draws them at random, or SOPS encrypted them.'
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:d43ff9b33697528c4c54bad7fec98ce26c0bc9e3abe78374a9d8b9a16abd88b0
scenario_digest: sha256:b1efbeee15519f3ec6790395bec57abb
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
    drawing/Chart.yaml: |-
      {apiVersion: v2, name: drawing, version: 1.0.0}
    drawing/README.md: |
      No input.
    drawing/banner.txt: |
      An input, since a template reads other files.
    drawing/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    drawing/given.yaml: |
      # A comment is no input.
      host: database
      ---
    drawing/templates/objects.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: banner}
      data: {text: {{ .Files.Get "banner.txt" | quote }} }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-anew}
      data: {uid: "{{ uuidv4 }}"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-and-ignored}
      data: {uid: "{{ uuidv4 }}"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
      data: {uid: "{{ uuidv4 }}"}
      {{- if .Release.IsUpgrade }}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: drawn-first}
      stringData: {uid: "{{ uuidv4 }}", user: admin}
      {{- range list uuidv4 uuidv4 }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "migrate-7-{{ . }}", annotations: {helm.sh/hook: pre-upgrade}}
      data: {uid: "{{ . }}"}
      {{- end }}
      {{- end }}
    drawing/values.yaml: |
      user: admin
    drawn-key/Chart.yaml: |-
      {apiVersion: v2, name: drawn-key, version: 1.0.0}
    drawn-key/templates/object.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      {{- $uid := uuidv4 }}
      data: {uid: "{{ $uid }}", "{{ $uid }}": one}
    encrypted-file/Chart.yaml: |-
      {apiVersion: v2, name: encrypted-file, version: 1.0.0}
    encrypted-file/files/allowed.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted-file/files/for-an-operator.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted-file/files/not-read.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted-file/files/plain.yaml: |
      token: none
    encrypted-file/files/used/token.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted-file/templates/1-allowed.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: allowed, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      data: {text: {{ .Files.Get "files/allowed.yaml" | quote }} }
    encrypted-file/templates/2-operator.yaml: |
      {{- if false }}
      ---
      apiVersion: example.com/v1
      kind: SopsSecret
      metadata: {name: mail}
      spec: {text: {{ .Files.Get "files/for-an-operator.yaml" | quote }} }
      {{- end }}
    encrypted-file/templates/3-refused.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data: {text: {{ "files/plain.yaml" | .Files.Get | quote }} }
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: refused}
      data: {{ (.Files.Glob "files/used/**").AsSecrets | nindent 2 }}
    encrypted-subchart/Chart.yaml: |-
      {apiVersion: v2, name: encrypted-subchart, version: 1.0.0}
    encrypted-subchart/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    encrypted-subchart/charts/part/values.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    encrypted-value/Chart.yaml: |-
      {apiVersion: v2, name: encrypted-value, version: 1.0.0}
    encrypted-value/templates/objects.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: test, annotations: {helm.sh/hook: test}}
      data: {token: "ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: pasted, annotations: {helm.sh/hook: pre-install}}
      data: {token: "ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]"}
    encrypted-values/Chart.yaml: |-
      {apiVersion: v2, name: encrypted-values, version: 1.0.0}
    encrypted-values/given.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    sluiceway.yaml: |
      stacks:
      - path: drawing
        tool: helm
        options:
          release: drawing
          namespace: shop
          chart: ./
          valuesFiles:
          - given.yaml
          ignoreDifferences:
          - kind: ConfigMap
            name: drawn-and-ignored
            paths:
            - data.uid
      - path: drawn-key
        tool: helm
        options:
          release: drawn-key
          namespace: shop
          chart: ./
      - path: encrypted-values
        tool: helm
        options:
          release: encrypted-values
          namespace: shop
          chart: ./
          valuesFiles:
          - given.yaml
      - path: encrypted-subchart
        tool: helm
        options:
          release: encrypted-subchart
          namespace: shop
          chart: ./
      - path: encrypted-file
        tool: helm
        options:
          release: encrypted-file
          namespace: shop
          chart: ./
      - path: encrypted-value
        tool: helm
        options:
          release: encrypted-value
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/drawing
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v4.3.0
  - run: "helm get all drawing --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/drawing
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 { ? "host": ,  }
      ---
      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: banner}
      data: {text: "An input, since a template reads other files.\n" }

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-anew}
      data: {uid: "<uid-1>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-and-ignored}
      data: {uid: "<uid-2>"}


      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
      data: {uid: "<uid-3>"}

  - run: helm template drawing ./ --namespace=shop --is-upgrade --dry-run=server --values=given.yaml
    in: <root>/drawing
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: drawn-first}
      stringData: {uid: "<uid-4>", user: admin}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: banner}
      data: {text: "An input, since a template reads other files.\n" }

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-anew}
      data: {uid: "<uid-5>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-and-ignored}
      data: {uid: "<uid-6>"}
      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
      data: {uid: "<uid-7>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "migrate-7-<uid-8>", annotations: {helm.sh/hook: pre-upgrade}}
      data: {uid: "<uid-8>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "migrate-7-<uid-9>", annotations: {helm.sh/hook: pre-upgrade}}
      data: {uid: "<uid-9>"}

  - run: helm template drawing ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --values=given.yaml --skip-schema-validation
    in: <root>/drawing
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: drawn-first}
      stringData: {uid: "<uid-10>", user: admin}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: banner}
      data: {text: "An input, since a template reads other files.\n" }

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-anew}
      data: {uid: "<uid-11>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drawn-and-ignored}
      data: {uid: "<uid-12>"}
      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-of-install, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
      data: {uid: "<uid-13>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "migrate-7-<uid-14>", annotations: {helm.sh/hook: pre-upgrade}}
      data: {uid: "<uid-14>"}

      ---
      # Source: drawing/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: "migrate-7-<uid-15>", annotations: {helm.sh/hook: pre-upgrade}}
      data: {uid: "<uid-15>"}

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/drawing
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-27>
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
          {"name":["v1","Secret","shop","drawn-first"],"object":{}}
          {"name":["v1","ConfigMap","shop","banner"],"object":{"apiVersion":"v1","data":{"text":"An input, since a template reads other files.\n"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drawing","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:text":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"banner","namespace":"shop","uid":"<uid-16>"}}}
          {"name":["v1","ConfigMap","shop","drawn-anew"],"object":{"apiVersion":"v1","data":{"uid":"<uid-1>"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drawing","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:uid":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"drawn-anew","namespace":"shop","uid":"<uid-17>"}}}
          {"name":["v1","ConfigMap","shop","drawn-and-ignored"],"object":{"apiVersion":"v1","data":{"uid":"<uid-2>"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drawing","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-8>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:uid":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-8>"}],"name":"drawn-and-ignored","namespace":"shop","uid":"<uid-18>"}}}
          {"name":["v1","ConfigMap","shop","only-of-install"],"object":{}}
          {"name":["v1","ConfigMap","shop","migrate-7-<uid-8>"],"object":{}}
          {"name":["v1","ConfigMap","shop","migrate-7-<uid-9>"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-19>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.drawing.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.drawing.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-8>","labels":{"modifiedAt":"<time-step-8>","name":"drawing","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-8>"}],"name":"sh.helm.release.v1.drawing.v1","namespace":"shop","uid":"<uid-20>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm version --short
    in: <root>/drawn-key
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all drawn-key --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/drawn-key
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template drawn-key ./ --namespace=shop --dry-run=server
    in: <root>/drawn-key
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: drawn-key/templates/object.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {uid: "<uid-21>", "<uid-21>": one}
  - run: helm template drawn-key ./ --namespace=shop --disable-openapi-validation --dry-run=server --skip-schema-validation
    in: <root>/drawn-key
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: drawn-key/templates/object.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {uid: "<uid-22>", "<uid-22>": one}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/drawn-key
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-27>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-19>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-23>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/encrypted-file
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all encrypted-file --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/encrypted-file
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template encrypted-file ./ --namespace=shop --dry-run=server
    in: <root>/encrypted-file
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: encrypted-file/templates/3-refused.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: refused}
      data: 
        token.yaml: dG9rZW46IEVOQ1tBRVMyNTZfR0NNLGRhdGE6Ym05MCxpdjpjbVZoYkE9PSx0YWc6YjI1bCx0eXBlOnN0cl0Kc29wczoKICBtYWM6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6Ym05MCxpdjpjbVZoYkE9PSx0YWc6YjI1bCx0eXBlOnN0cl0K

      ---
      # Source: encrypted-file/templates/1-allowed.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: allowed, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      data: {text: "token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\nsops:\n  mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]\n" }

      ---
      # Source: encrypted-file/templates/3-refused.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data: {text: "token: none\n" }
  - run: helm version --short
    in: <root>/encrypted-value
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all encrypted-value --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/encrypted-value
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template encrypted-value ./ --namespace=shop --dry-run=server
    in: <root>/encrypted-value
    env: {TMPDIR: <tmp>}
    stdout: |2+

      ---
      # Source: encrypted-value/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: test, annotations: {helm.sh/hook: test}}
      data: {token: "ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]"}

      ---
      # Source: encrypted-value/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: pasted, annotations: {helm.sh/hook: pre-install}}
      data: {token: "ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]"}


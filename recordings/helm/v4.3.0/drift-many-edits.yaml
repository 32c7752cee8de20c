format: 2
scenario: drift-many-edits
description: Forty edits by hand, one to an object, which is named after it. What the code does not state, such as an added key, a restart or another spelling of a quantity, is no drift.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:e093ecdb5b90dab57172f0287e9d09efd0d3b373e86fa5bbfc29bbe58cde2c25
steps:
- drift: drift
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
    edits/Chart.yaml: |
      {apiVersion: v2, name: edits, version: 1.0.0}
    edits/templates/all.yaml: |
      {{- range list "env-reordered" "env-first-removed" "env-last-removed" "env-all-removed" "env-changed"
        "env-put-first" "env-renamed" "containers-swapped" "container-removed" "container-put-first"
        "second-image-changed" "arg-removed" "args-reordered" "probe-removed" "probe-changed"
        "port-removed" "limit-changed" "limit-respelled" "mount-removed" "toleration-removed"
        "node-selector-removed" "restarted" }}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{ . }} }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}
      {{- end }}
      {{- range list "first-port-removed" "ports-swapped" "port-added" "target-port-changed" "selector-changed" }}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: {{ . }} }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]
      {{- end }}
      {{- range list "key-changed" "key-removed" "key-added" "emptied" "label-removed" "annotation-changed" "deleted"
        "untouched" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ . }}, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}
      {{- end }}
      {{- range list "string-key-removed" "string-key-changed" "string-key-added" }}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: {{ . }} }
      stringData: {a: CANARY-first, b: CANARY-second}
      {{- end }}
      {{- range list "verb-added" "rule-removed" }}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: {{ . }} }
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [list]}
      {{- end }}
      {{- range list "peer-removed" }}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: {{ . }} }
      spec:
        podSelector: {}
        ingress: [{from: [{podSelector: {matchLabels: {app: a}}}, {podSelector: {matchLabels: {app: b}}}]}]
      {{- end }}
    sluiceway.yaml: |
      stacks:
      - path: edits
        tool: helm
        options:
          release: edits
          namespace: shop
          chart: ./
          wait: false
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |
      v4.3.0
  - run: "helm get all edits --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: edits/templates/all.yaml
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: peer-removed }
      spec:
        podSelector: {}
        ingress: [{from: [{podSelector: {matchLabels: {app: a}}}, {podSelector: {matchLabels: {app: b}}}]}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: string-key-removed }
      stringData: {a: CANARY-first, b: CANARY-second}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: string-key-changed }
      stringData: {a: CANARY-first, b: CANARY-second}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: string-key-added }
      stringData: {a: CANARY-first, b: CANARY-second}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: key-changed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: key-removed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: key-added, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: emptied, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: label-removed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotation-changed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: deleted, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: untouched, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: verb-added }
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [list]}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: rule-removed }
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [list]}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: first-port-removed }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: ports-swapped }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: port-added }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: target-port-changed }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: selector-changed }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-reordered }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-first-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-last-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-all-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-put-first }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-renamed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: containers-swapped }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: container-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: container-put-first }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: second-image-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: arg-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: args-reordered }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: probe-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: probe-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: port-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: limit-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: limit-respelled }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: mount-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: toleration-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: node-selector-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: restarted }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}


  - run: helm template edits ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: edits/templates/all.yaml
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: peer-removed }
      spec:
        podSelector: {}
        ingress: [{from: [{podSelector: {matchLabels: {app: a}}}, {podSelector: {matchLabels: {app: b}}}]}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: string-key-removed }
      stringData: {a: CANARY-first, b: CANARY-second}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: string-key-changed }
      stringData: {a: CANARY-first, b: CANARY-second}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: string-key-added }
      stringData: {a: CANARY-first, b: CANARY-second}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: key-changed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: key-removed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: key-added, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: emptied, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: label-removed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: annotation-changed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: deleted, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: untouched, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: verb-added }
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [list]}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: rule-removed }
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [list]}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: first-port-removed }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: ports-swapped }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: port-added }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: target-port-changed }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: selector-changed }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-reordered }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-first-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-last-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-all-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-put-first }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: env-renamed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: containers-swapped }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: container-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: container-put-first }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: second-image-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: arg-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: args-reordered }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: probe-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: probe-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: port-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: limit-changed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: limit-respelled }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: mount-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: toleration-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: node-selector-removed }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}

      ---
      # Source: edits/templates/all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: restarted }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}
  - run: helm diff version
    stdout: |
      3.15.11
  - run: helm diff upgrade edits ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |
      []
  - run: helm diff upgrade edits ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "annotation-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.annotations",
              "field": "example.com/team",
              "change": "replace",
              "oldValue": "CANARY-by-hand",
              "newValue": "CANARY-team"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "arg-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "replace",
              "oldValue": "--second",
              "newValue": "--first"
            },
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "1",
              "change": "add",
              "newValue": "--second"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "args-reordered",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "replace",
              "oldValue": "--second",
              "newValue": "--first"
            },
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "1",
              "change": "replace",
              "oldValue": "--first",
              "newValue": "--second"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "container-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "add",
              "newValue": "--first"
            },
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "1",
              "change": "add",
              "newValue": "--second"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "0",
              "change": "add",
              "newValue": {
                "name": "A",
                "value": "CANARY-a"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "B",
                "value": "CANARY-b"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "CANARY-c"
              }
            },
            {
              "path": "spec.template.spec.containers[0]",
              "field": "image",
              "change": "replace",
              "oldValue": "proxy:1",
              "newValue": "web:1"
            },
            {
              "path": "spec.template.spec.containers[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "proxy",
              "newValue": "web"
            },
            {
              "path": "spec.template.spec.containers[0].ports",
              "field": "0",
              "change": "add",
              "newValue": {
                "containerPort": 80,
                "name": "http",
                "protocol": "TCP"
              }
            },
            {
              "path": "spec.template.spec.containers[0].ports",
              "field": "1",
              "change": "add",
              "newValue": {
                "containerPort": 9090,
                "name": "metrics",
                "protocol": "TCP"
              }
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "failureThreshold",
              "change": "add",
              "newValue": 3
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "path",
              "change": "add",
              "newValue": "/ready"
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "port",
              "change": "add",
              "newValue": 80
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "scheme",
              "change": "add",
              "newValue": "HTTP"
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "periodSeconds",
              "change": "add",
              "newValue": 10
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "successThreshold",
              "change": "add",
              "newValue": 1
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "timeoutSeconds",
              "change": "add",
              "newValue": 1
            },
            {
              "path": "spec.template.spec.containers[0].resources.limits",
              "field": "memory",
              "change": "add",
              "newValue": "1Gi"
            },
            {
              "path": "spec.template.spec.containers[0].volumeMounts",
              "field": "0",
              "change": "add",
              "newValue": {
                "mountPath": "/cache",
                "name": "cache"
              }
            },
            {
              "path": "spec.template.spec.containers[0].volumeMounts",
              "field": "1",
              "change": "add",
              "newValue": {
                "mountPath": "/tmp",
                "name": "tmp"
              }
            },
            {
              "path": "spec.template.spec.containers",
              "field": "1",
              "change": "add",
              "newValue": {
                "image": "proxy:1",
                "imagePullPolicy": "IfNotPresent",
                "name": "proxy",
                "resources": {},
                "terminationMessagePath": "/dev/termination-log",
                "terminationMessagePolicy": "File"
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "containers-swapped",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "add",
              "newValue": "--first"
            },
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "1",
              "change": "add",
              "newValue": "--second"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "0",
              "change": "add",
              "newValue": {
                "name": "A",
                "value": "CANARY-a"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "B",
                "value": "CANARY-b"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "CANARY-c"
              }
            },
            {
              "path": "spec.template.spec.containers[0]",
              "field": "image",
              "change": "replace",
              "oldValue": "proxy:1",
              "newValue": "web:1"
            },
            {
              "path": "spec.template.spec.containers[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "proxy",
              "newValue": "web"
            },
            {
              "path": "spec.template.spec.containers[0].ports",
              "field": "0",
              "change": "add",
              "newValue": {
                "containerPort": 80,
                "name": "http",
                "protocol": "TCP"
              }
            },
            {
              "path": "spec.template.spec.containers[0].ports",
              "field": "1",
              "change": "add",
              "newValue": {
                "containerPort": 9090,
                "name": "metrics",
                "protocol": "TCP"
              }
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "failureThreshold",
              "change": "add",
              "newValue": 3
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "path",
              "change": "add",
              "newValue": "/ready"
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "port",
              "change": "add",
              "newValue": 80
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "scheme",
              "change": "add",
              "newValue": "HTTP"
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "periodSeconds",
              "change": "add",
              "newValue": 10
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "successThreshold",
              "change": "add",
              "newValue": 1
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "timeoutSeconds",
              "change": "add",
              "newValue": 1
            },
            {
              "path": "spec.template.spec.containers[0].resources.limits",
              "field": "memory",
              "change": "add",
              "newValue": "1Gi"
            },
            {
              "path": "spec.template.spec.containers[0].volumeMounts",
              "field": "0",
              "change": "add",
              "newValue": {
                "mountPath": "/cache",
                "name": "cache"
              }
            },
            {
              "path": "spec.template.spec.containers[0].volumeMounts",
              "field": "1",
              "change": "add",
              "newValue": {
                "mountPath": "/tmp",
                "name": "tmp"
              }
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "args",
              "change": "remove",
              "oldValue": [
                "--first",
                "--second"
              ]
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "env",
              "change": "remove",
              "oldValue": [
                {
                  "name": "A",
                  "value": "CANARY-a"
                },
                {
                  "name": "B",
                  "value": "CANARY-b"
                },
                {
                  "name": "C",
                  "value": "CANARY-c"
                }
              ]
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "image",
              "change": "replace",
              "oldValue": "web:1",
              "newValue": "proxy:1"
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "web",
              "newValue": "proxy"
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "ports",
              "change": "remove",
              "oldValue": [
                {
                  "containerPort": 80,
                  "name": "http",
                  "protocol": "TCP"
                },
                {
                  "containerPort": 9090,
                  "name": "metrics",
                  "protocol": "TCP"
                }
              ]
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "readinessProbe",
              "change": "remove",
              "oldValue": {
                "failureThreshold": 3,
                "httpGet": {
                  "path": "/ready",
                  "port": 80,
                  "scheme": "HTTP"
                },
                "periodSeconds": 10,
                "successThreshold": 1,
                "timeoutSeconds": 1
              }
            },
            {
              "path": "spec.template.spec.containers[1].resources",
              "field": "limits",
              "change": "remove",
              "oldValue": {
                "memory": "1Gi"
              }
            },
            {
              "path": "spec.template.spec.containers[1]",
              "field": "volumeMounts",
              "change": "remove",
              "oldValue": [
                {
                  "mountPath": "/cache",
                  "name": "cache"
                },
                {
                  "mountPath": "/tmp",
                  "name": "tmp"
                }
              ]
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "emptied",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "add",
              "newValue": "CANARY-a"
            },
            {
              "path": "data",
              "field": "b",
              "change": "add",
              "newValue": "CANARY-b"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "env-all-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "0",
              "change": "add",
              "newValue": {
                "name": "A",
                "value": "CANARY-a"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "B",
                "value": "CANARY-b"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "CANARY-c"
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "env-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-by-hand",
              "newValue": "CANARY-b"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "env-first-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-b",
              "newValue": "CANARY-a"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "C",
              "newValue": "B"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-c",
              "newValue": "CANARY-b"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "CANARY-c"
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "env-last-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "CANARY-c"
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "env-renamed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "OTHER",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "OTHER"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-b",
              "newValue": "CANARY-a"
            },
            {
              "path": "spec.template.spec.containers[0].env[2]",
              "field": "name",
              "change": "replace",
              "oldValue": "C",
              "newValue": "B"
            },
            {
              "path": "spec.template.spec.containers[0].env[2]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-c",
              "newValue": "CANARY-b"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "3",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "CANARY-c"
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "env-reordered",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-b",
              "newValue": "CANARY-a"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "C",
              "newValue": "B"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-c",
              "newValue": "CANARY-b"
            },
            {
              "path": "spec.template.spec.containers[0].env[2]",
              "field": "name",
              "change": "replace",
              "oldValue": "A",
              "newValue": "C"
            },
            {
              "path": "spec.template.spec.containers[0].env[2]",
              "field": "value",
              "change": "replace",
              "oldValue": "CANARY-a",
              "newValue": "CANARY-c"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "first-port-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ports[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "metrics",
              "newValue": "http"
            },
            {
              "path": "spec.ports[0]",
              "field": "port",
              "change": "replace",
              "oldValue": 9090,
              "newValue": 80
            },
            {
              "path": "spec.ports[0]",
              "field": "targetPort",
              "change": "replace",
              "oldValue": 9091,
              "newValue": 8080
            },
            {
              "path": "spec.ports",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "metrics",
                "port": 9090,
                "protocol": "TCP",
                "targetPort": 9091
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "key-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "CANARY-by-hand",
              "newValue": "CANARY-a"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "key-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "add",
              "newValue": "CANARY-a"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "label-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "add",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "limit-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].resources.limits",
              "field": "memory",
              "change": "replace",
              "oldValue": "2Gi",
              "newValue": "1Gi"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "mount-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].volumeMounts[0]",
              "field": "mountPath",
              "change": "replace",
              "oldValue": "/tmp",
              "newValue": "/cache"
            },
            {
              "path": "spec.template.spec.containers[0].volumeMounts[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "tmp",
              "newValue": "cache"
            },
            {
              "path": "spec.template.spec.containers[0].volumeMounts",
              "field": "1",
              "change": "add",
              "newValue": {
                "mountPath": "/tmp",
                "name": "tmp"
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "node-selector-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.nodeSelector",
              "field": "pool",
              "change": "add",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "networking.k8s.io/v1",
          "kind": "NetworkPolicy",
          "namespace": "shop",
          "name": "peer-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ingress[0].from[0].podSelector.matchLabels",
              "field": "app",
              "change": "replace",
              "oldValue": "b",
              "newValue": "a"
            },
            {
              "path": "spec.ingress[0].from",
              "field": "1",
              "change": "add",
              "newValue": {
                "podSelector": {
                  "matchLabels": {
                    "app": "b"
                  }
                }
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "port-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].ports[0]",
              "field": "containerPort",
              "change": "replace",
              "oldValue": 9090,
              "newValue": 80
            },
            {
              "path": "spec.template.spec.containers[0].ports[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "metrics",
              "newValue": "http"
            },
            {
              "path": "spec.template.spec.containers[0].ports",
              "field": "1",
              "change": "add",
              "newValue": {
                "containerPort": 9090,
                "name": "metrics",
                "protocol": "TCP"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "ports-swapped",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ports[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "metrics",
              "newValue": "http"
            },
            {
              "path": "spec.ports[0]",
              "field": "port",
              "change": "replace",
              "oldValue": 9090,
              "newValue": 80
            },
            {
              "path": "spec.ports[0]",
              "field": "targetPort",
              "change": "replace",
              "oldValue": 9091,
              "newValue": 8080
            },
            {
              "path": "spec.ports[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "http",
              "newValue": "metrics"
            },
            {
              "path": "spec.ports[1]",
              "field": "port",
              "change": "replace",
              "oldValue": 80,
              "newValue": 9090
            },
            {
              "path": "spec.ports[1]",
              "field": "targetPort",
              "change": "replace",
              "oldValue": 8080,
              "newValue": 9091
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "probe-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "path",
              "change": "replace",
              "oldValue": "/by-hand",
              "newValue": "/ready"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "probe-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "failureThreshold",
              "change": "add",
              "newValue": 3
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "path",
              "change": "add",
              "newValue": "/ready"
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "port",
              "change": "add",
              "newValue": 80
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe.httpGet",
              "field": "scheme",
              "change": "add",
              "newValue": "HTTP"
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "periodSeconds",
              "change": "add",
              "newValue": 10
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "successThreshold",
              "change": "add",
              "newValue": 1
            },
            {
              "path": "spec.template.spec.containers[0].readinessProbe",
              "field": "timeoutSeconds",
              "change": "add",
              "newValue": 1
            }
          ]
        },
        {
          "apiVersion": "rbac.authorization.k8s.io/v1",
          "kind": "Role",
          "namespace": "shop",
          "name": "rule-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "rules[0].apiGroups",
              "field": "0",
              "change": "replace",
              "oldValue": "apps",
              "newValue": ""
            },
            {
              "path": "rules[0].resources",
              "field": "0",
              "change": "replace",
              "oldValue": "deployments",
              "newValue": "pods"
            },
            {
              "path": "rules[0].verbs",
              "field": "0",
              "change": "replace",
              "oldValue": "list",
              "newValue": "get"
            },
            {
              "path": "rules",
              "field": "1",
              "change": "add",
              "newValue": {
                "apiGroups": [
                  "apps"
                ],
                "resources": [
                  "deployments"
                ],
                "verbs": [
                  "list"
                ]
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "second-image-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[1]",
              "field": "image",
              "change": "replace",
              "oldValue": "proxy:2",
              "newValue": "proxy:1"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "selector-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.selector",
              "field": "app",
              "change": "replace",
              "oldValue": "other",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "string-key-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "-------- # (14 bytes)",
              "newValue": "++++++++ # (12 bytes)"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "string-key-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "add",
              "newValue": "++++++++ # (12 bytes)"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "target-port-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ports[1]",
              "field": "targetPort",
              "change": "replace",
              "oldValue": 9999,
              "newValue": 9091
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "toleration-removed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.tolerations[0]",
              "field": "key",
              "change": "replace",
              "oldValue": "arm",
              "newValue": "spot"
            },
            {
              "path": "spec.template.spec.tolerations",
              "field": "1",
              "change": "add",
              "newValue": {
                "key": "arm",
                "operator": "Exists"
              }
            }
          ]
        },
        {
          "apiVersion": "rbac.authorization.k8s.io/v1",
          "kind": "Role",
          "namespace": "shop",
          "name": "verb-added",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "rules[0].verbs",
              "field": "1",
              "change": "remove",
              "oldValue": "delete"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "deleted",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        }
      ]
  - run: helm diff upgrade edits ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, annotation-changed, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
          a: CANARY-a
          b: CANARY-b
        kind: ConfigMap
        metadata:
          annotations:
      -     example.com/team: CANARY-by-hand
      +     example.com/team: CANARY-team
          labels:
            app.kubernetes.io/managed-by: Helm
            part: shop
            tier: web
          name: annotation-changed
          namespace: shop
      shop, arg-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: arg-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
      +         - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, args-reordered, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: args-reordered
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
      -         - --second
                - --first
      +         - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, container-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: container-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
      +       - args:
      +         - --first
      +         - --second
      +         env:
      +         - name: A
      +           value: CANARY-a
      +         - name: B
      +           value: CANARY-b
      +         - name: C
      +           value: CANARY-c
      +         image: web:1
      +         imagePullPolicy: IfNotPresent
      +         name: web
      +         ports:
      +         - containerPort: 80
      +           name: http
      +           protocol: TCP
      +         - containerPort: 9090
      +           name: metrics
      +           protocol: TCP
      +         readinessProbe:
      +           failureThreshold: 3
      +           httpGet:
      +             path: /ready
      +             port: 80
      +             scheme: HTTP
      +           periodSeconds: 10
      +           successThreshold: 1
      +           timeoutSeconds: 1
      +         resources:
      +           limits:
      +             memory: 1Gi
      +         terminationMessagePath: /dev/termination-log
      +         terminationMessagePolicy: File
      +         volumeMounts:
      +         - mountPath: /cache
      +           name: cache
      +         - mountPath: /tmp
      +           name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, containers-swapped, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: containers-swapped
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
      -       - image: proxy:1
      -         imagePullPolicy: IfNotPresent
      -         name: proxy
      -         resources: {}
      -         terminationMessagePath: /dev/termination-log
      -         terminationMessagePolicy: File
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
      +       - image: proxy:1
      +         imagePullPolicy: IfNotPresent
      +         name: proxy
      +         resources: {}
      +         terminationMessagePath: /dev/termination-log
      +         terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, emptied, ConfigMap (v1) has changed:
        apiVersion: v1
      + data:
      +   a: CANARY-a
      +   b: CANARY-b
        kind: ConfigMap
        metadata:
          annotations:
            example.com/team: CANARY-team
          labels:
            app.kubernetes.io/managed-by: Helm
            part: shop
            tier: web
          name: emptied
          namespace: shop
      shop, env-all-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: env-all-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
      +         env:
      +         - name: A
      +           value: CANARY-a
      +         - name: B
      +           value: CANARY-b
      +         - name: C
      +           value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, env-changed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: env-changed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
      -           value: CANARY-by-hand
      +           value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, env-first-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: env-first-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
      +         - name: A
      +           value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, env-last-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: env-last-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
      +         - name: C
      +           value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, env-renamed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: env-renamed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
      +         - name: A
      +           value: CANARY-a
                - name: OTHER
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, env-reordered, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: env-reordered
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
      +         - name: A
      +           value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
      -         - name: A
      -           value: CANARY-a
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, first-port-removed, Service (v1) has changed:
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: first-port-removed
          namespace: shop
        spec:
          clusterIP: None
          clusterIPs:
          - None
          internalTrafficPolicy: Cluster
          ipFamilies:
          - IPv4
          ipFamilyPolicy: SingleStack
          ports:
      +   - name: http
      +     port: 80
      +     protocol: TCP
      +     targetPort: 8080
          - name: metrics
            port: 9090
            protocol: TCP
            targetPort: 9091
          selector:
            app: web
          sessionAffinity: None
          type: ClusterIP
      shop, key-changed, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: CANARY-by-hand
      +   a: CANARY-a
          b: CANARY-b
        kind: ConfigMap
        metadata:
          annotations:
            example.com/team: CANARY-team
          labels:
            app.kubernetes.io/managed-by: Helm
            part: shop
            tier: web
          name: key-changed
          namespace: shop
      shop, key-removed, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      +   a: CANARY-a
          b: CANARY-b
        kind: ConfigMap
        metadata:
          annotations:
            example.com/team: CANARY-team
          labels:
            app.kubernetes.io/managed-by: Helm
            part: shop
            tier: web
          name: key-removed
          namespace: shop
      shop, label-removed, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
          a: CANARY-a
          b: CANARY-b
        kind: ConfigMap
        metadata:
          annotations:
            example.com/team: CANARY-team
          labels:
            app.kubernetes.io/managed-by: Helm
            part: shop
      +     tier: web
          name: label-removed
          namespace: shop
      shop, limit-changed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: limit-changed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
      -             memory: 2Gi
      +             memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, mount-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: mount-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
      +         - mountPath: /cache
      +           name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, node-selector-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: node-selector-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
      +       nodeSelector:
      +         pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, peer-removed, NetworkPolicy (networking.k8s.io) has changed:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: peer-removed
          namespace: shop
        spec:
          ingress:
          - from:
            - podSelector:
                matchLabels:
      +           app: a
      +     - podSelector:
      +         matchLabels:
                  app: b
          podSelector: {}
          policyTypes:
          - Ingress
      shop, port-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: port-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
      +         - containerPort: 80
      +           name: http
      +           protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, ports-swapped, Service (v1) has changed:
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: ports-swapped
          namespace: shop
        spec:
          clusterIP: None
          clusterIPs:
          - None
          internalTrafficPolicy: Cluster
          ipFamilies:
          - IPv4
          ipFamilyPolicy: SingleStack
          ports:
      -   - name: metrics
      -     port: 9090
      -     protocol: TCP
      -     targetPort: 9091
          - name: http
            port: 80
            protocol: TCP
            targetPort: 8080
      +   - name: metrics
      +     port: 9090
      +     protocol: TCP
      +     targetPort: 9091
          selector:
            app: web
          sessionAffinity: None
          type: ClusterIP
      shop, probe-changed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: probe-changed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
      -             path: /by-hand
      +             path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, probe-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: probe-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
      +         readinessProbe:
      +           failureThreshold: 3
      +           httpGet:
      +             path: /ready
      +             port: 80
      +             scheme: HTTP
      +           periodSeconds: 10
      +           successThreshold: 1
      +           timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, rule-removed, Role (rbac.authorization.k8s.io) has changed:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: rule-removed
          namespace: shop
        rules:
        - apiGroups:
      +   - ""
      +   resources:
      +   - pods
      +   verbs:
      +   - get
      + - apiGroups:
          - apps
          resources:
          - deployments
          verbs:
          - list
      shop, second-image-changed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: second-image-changed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
      -       - image: proxy:2
      +       - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
              - key: spot
                operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, selector-changed, Service (v1) has changed:
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: selector-changed
          namespace: shop
        spec:
          clusterIP: None
          clusterIPs:
          - None
          internalTrafficPolicy: Cluster
          ipFamilies:
          - IPv4
          ipFamilyPolicy: SingleStack
          ports:
          - name: http
            port: 80
            protocol: TCP
            targetPort: 8080
          - name: metrics
            port: 9090
            protocol: TCP
            targetPort: 9091
          selector:
      -     app: other
      +     app: web
          sessionAffinity: None
          type: ClusterIP
      shop, string-key-changed, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: string-key-changed
          namespace: shop
        data:
      -   a: '-------- # (14 bytes)'
      +   a: '++++++++ # (12 bytes)'
          b: 'REDACTED # (13 bytes)'
        type: Opaque

      shop, string-key-removed, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: string-key-removed
          namespace: shop
        data:
      +   a: '++++++++ # (12 bytes)'
          b: 'REDACTED # (13 bytes)'
        type: Opaque

      shop, target-port-changed, Service (v1) has changed:
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: target-port-changed
          namespace: shop
        spec:
          clusterIP: None
          clusterIPs:
          - None
          internalTrafficPolicy: Cluster
          ipFamilies:
          - IPv4
          ipFamilyPolicy: SingleStack
          ports:
          - name: http
            port: 80
            protocol: TCP
            targetPort: 8080
          - name: metrics
            port: 9090
            protocol: TCP
      -     targetPort: 9999
      +     targetPort: 9091
          selector:
            app: web
          sessionAffinity: None
          type: ClusterIP
      shop, toleration-removed, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: toleration-removed
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - args:
                - --first
                - --second
                env:
                - name: A
                  value: CANARY-a
                - name: B
                  value: CANARY-b
                - name: C
                  value: CANARY-c
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                ports:
                - containerPort: 80
                  name: http
                  protocol: TCP
                - containerPort: 9090
                  name: metrics
                  protocol: TCP
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /ready
                    port: 80
                    scheme: HTTP
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 1
                resources:
                  limits:
                    memory: 1Gi
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
                volumeMounts:
                - mountPath: /cache
                  name: cache
                - mountPath: /tmp
                  name: tmp
              - image: proxy:1
                imagePullPolicy: IfNotPresent
                name: proxy
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              nodeSelector:
                pool: web
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
              tolerations:
      +       - key: spot
      +         operator: Exists
              - key: arm
                operator: Exists
              volumes:
              - emptyDir: {}
                name: cache
              - emptyDir: {}
                name: tmp
      shop, verb-added, Role (rbac.authorization.k8s.io) has changed:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: verb-added
          namespace: shop
        rules:
        - apiGroups:
          - ""
          resources:
          - pods
          verbs:
          - get
      -   - delete
        - apiGroups:
          - apps
          resources:
          - deployments
          verbs:
          - list
      shop, deleted, ConfigMap (v1) has been added:
      - 
      + apiVersion: v1
      + data:
      +   a: CANARY-a
      +   b: CANARY-b
      + kind: ConfigMap
      + metadata:
      +   annotations:
      +     example.com/team: CANARY-team
      +   labels:
      +     part: shop
      +     tier: web
      +   name: deleted
      +   namespace: shop
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-44>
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
          {"name":["networking.k8s.io/v1","NetworkPolicy","shop","peer-removed"],"object":{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"networking.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:podSelector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"networking.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ingress":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-43>"}],"name":"peer-removed","namespace":"shop","uid":"<uid-1>"},"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"b"}}}]}],"podSelector":{},"policyTypes":["Ingress"]}}}
          {"name":["v1","Secret","shop","string-key-removed"],"object":{"apiVersion":"v1","data":{"b":"Q0FOQVJZLXNlY29uZA=="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:stringData":{"f:a":{},"f:b":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"string-key-removed","namespace":"shop","uid":"<uid-2>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","string-key-changed"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWJ5LWhhbmQ=","b":"Q0FOQVJZLXNlY29uZA=="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:stringData":{"f:a":{},"f:b":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-39>"}],"name":"string-key-changed","namespace":"shop","uid":"<uid-3>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","string-key-added"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWZpcnN0","b":"Q0FOQVJZLXNlY29uZA==","c":"Q0FOQVJZLWJ5LWhhbmQ="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:stringData":{"f:a":{},"f:b":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:c":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-40>"}],"name":"string-key-added","namespace":"shop","uid":"<uid-4>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","key-changed"],"object":{"apiVersion":"v1","data":{"a":"CANARY-by-hand","b":"CANARY-b"},"kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-team","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:b":{}},"f:metadata":{"f:annotations":{"f:example.com/team":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{},"f:tier":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-31>"}],"name":"key-changed","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","key-removed"],"object":{"apiVersion":"v1","data":{"b":"CANARY-b"},"kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-team","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:b":{}},"f:metadata":{"f:annotations":{"f:example.com/team":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{},"f:tier":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"key-removed","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","key-added"],"object":{"apiVersion":"v1","data":{"a":"CANARY-a","b":"CANARY-b","c":"CANARY-by-hand"},"kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-team","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{}},"f:metadata":{"f:annotations":{"f:example.com/team":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{},"f:tier":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:c":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-33>"}],"name":"key-added","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","emptied"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-team","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/team":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{},"f:tier":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"emptied","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","label-removed"],"object":{"apiVersion":"v1","data":{"a":"CANARY-a","b":"CANARY-b"},"kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-team","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{}},"f:metadata":{"f:annotations":{"f:example.com/team":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"label-removed","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","annotation-changed"],"object":{"apiVersion":"v1","data":{"a":"CANARY-a","b":"CANARY-b"},"kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-by-hand","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{},"f:tier":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/team":{}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-36>"}],"name":"annotation-changed","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","deleted"],"object":{}}
          {"name":["v1","ConfigMap","shop","untouched"],"object":{"apiVersion":"v1","data":{"a":"CANARY-a","b":"CANARY-b"},"kind":"ConfigMap","metadata":{"annotations":{"example.com/team":"CANARY-team","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","part":"shop","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{}},"f:metadata":{"f:annotations":{"f:example.com/team":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:part":{},"f:tier":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"untouched","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","verb-added"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:rules":{}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-41>"}],"name":"verb-added","namespace":"shop","uid":"<uid-12>"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get","delete"]},{"apiGroups":["apps"],"resources":["deployments"],"verbs":["list"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","rule-removed"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:rules":{}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-42>"}],"name":"rule-removed","namespace":"shop","uid":"<uid-13>"},"rules":[{"apiGroups":["apps"],"resources":["deployments"],"verbs":["list"]}]}}
          {"name":["v1","Service","shop","first-port-removed"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:ports":{"k:{\"port\":9090,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"first-port-removed","namespace":"shop","uid":"<uid-14>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"metrics","port":9090,"protocol":"TCP","targetPort":9091}],"selector":{"app":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","Service","shop","ports-swapped"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}},"k:{\"port\":9090,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"ports-swapped","namespace":"shop","uid":"<uid-15>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"metrics","port":9090,"protocol":"TCP","targetPort":9091},{"name":"http","port":80,"protocol":"TCP","targetPort":8080}],"selector":{"app":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","Service","shop","port-added"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}},"k:{\"port\":9090,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ports":{"k:{\"port\":6060,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-28>"}],"name":"port-added","namespace":"shop","uid":"<uid-16>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"debug","port":6060,"protocol":"TCP","targetPort":6060},{"name":"http","port":80,"protocol":"TCP","targetPort":8080},{"name":"metrics","port":9090,"protocol":"TCP","targetPort":9091}],"selector":{"app":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","Service","shop","target-port-changed"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}},"k:{\"port\":9090,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{}}},"f:selector":{}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ports":{"k:{\"port\":9090,\"protocol\":\"TCP\"}":{"f:targetPort":{}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-29>"}],"name":"target-port-changed","namespace":"shop","uid":"<uid-17>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":8080},{"name":"metrics","port":9090,"protocol":"TCP","targetPort":9999}],"selector":{"app":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","Service","shop","selector-changed"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}},"k:{\"port\":9090,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:targetPort":{}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:selector":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-30>"}],"name":"selector-changed","namespace":"shop","uid":"<uid-18>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"http","port":80,"protocol":"TCP","targetPort":8080},{"name":"metrics","port":9090,"protocol":"TCP","targetPort":9091}],"selector":{"app":"other"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","env-reordered"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"env-reordered","namespace":"shop","uid":"<uid-19>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"},{"name":"A","value":"CANARY-a"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","env-first-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"env-first-removed","namespace":"shop","uid":"<uid-20>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","env-last-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"env-last-removed","namespace":"shop","uid":"<uid-21>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","env-all-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"env-all-removed","namespace":"shop","uid":"<uid-22>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","env-changed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:env":{"k:{\"name\":\"B\"}":{"f:value":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-8>"}],"name":"env-changed","namespace":"shop","uid":"<uid-23>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-by-hand"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","env-put-first"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:env":{"k:{\"name\":\"DEBUG\"}":{".":{},"f:name":{},"f:value":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-9>"}],"name":"env-put-first","namespace":"shop","uid":"<uid-24>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"DEBUG","value":"CANARY-by-hand"},{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","env-renamed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:env":{"k:{\"name\":\"OTHER\"}":{".":{},"f:name":{},"f:value":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-10>"}],"name":"env-renamed","namespace":"shop","uid":"<uid-25>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"OTHER","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","containers-swapped"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"containers-swapped","namespace":"shop","uid":"<uid-26>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"},{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","container-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"container-removed","namespace":"shop","uid":"<uid-27>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","container-put-first"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"debug\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-13>"}],"name":"container-put-first","namespace":"shop","uid":"<uid-28>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"busybox:1","imagePullPolicy":"IfNotPresent","name":"debug","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"},{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","second-image-changed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{"f:image":{}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-14>"}],"name":"second-image-changed","namespace":"shop","uid":"<uid-29>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:2","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","arg-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:args":{}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-15>"}],"name":"arg-removed","namespace":"shop","uid":"<uid-30>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","args-reordered"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:args":{}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-16>"}],"name":"args-reordered","namespace":"shop","uid":"<uid-31>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--second","--first"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","probe-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"probe-removed","namespace":"shop","uid":"<uid-32>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","probe-changed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:readinessProbe":{"f:httpGet":{"f:path":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-18>"}],"name":"probe-changed","namespace":"shop","uid":"<uid-33>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/by-hand","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","port-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"port-removed","namespace":"shop","uid":"<uid-34>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","limit-changed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:resources":{"f:limits":{"f:memory":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-20>"}],"name":"limit-changed","namespace":"shop","uid":"<uid-35>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"2Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","limit-respelled"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"limit-respelled","namespace":"shop","uid":"<uid-36>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","mount-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"mount-removed","namespace":"shop","uid":"<uid-37>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","toleration-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:tolerations":{}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-23>"}],"name":"toleration-removed","namespace":"shop","uid":"<uid-38>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","node-selector-removed"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"}],"name":"node-selector-removed","namespace":"shop","uid":"<uid-39>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["apps/v1","Deployment","shop","restarted"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"edits","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}},"k:{\"name\":\"web\"}":{".":{},"f:args":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"C\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":9090,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:readinessProbe":{"f:httpGet":{"f:path":{},"f:port":{}}},"f:resources":{"f:limits":{"f:memory":{}}},"f:volumeMounts":{"k:{\"mountPath\":\"/cache\"}":{".":{},"f:mountPath":{},"f:name":{}},"k:{\"mountPath\":\"/tmp\"}":{".":{},"f:mountPath":{},"f:name":{}}}}},"f:nodeSelector":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{},"f:name":{}},"k:{\"name\":\"tmp\"}":{".":{},"f:emptyDir":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-3>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:metadata":{"f:annotations":{".":{},"f:kubectl.kubernetes.io/restartedAt":{}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-25>"}],"name":"restarted","namespace":"shop","uid":"<uid-40>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"2026-01-01T00:00:00Z"},"labels":{"app":"web"}},"spec":{"containers":[{"args":["--first","--second"],"env":[{"name":"A","value":"CANARY-a"},{"name":"B","value":"CANARY-b"},{"name":"C","value":"CANARY-c"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","ports":[{"containerPort":80,"name":"http","protocol":"TCP"},{"containerPort":9090,"name":"metrics","protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/ready","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"memory":"1Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File","volumeMounts":[{"mountPath":"/cache","name":"cache"},{"mountPath":"/tmp","name":"tmp"}]},{"image":"proxy:1","imagePullPolicy":"IfNotPresent","name":"proxy","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","nodeSelector":{"pool":"web"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30,"tolerations":[{"key":"spot","operator":"Exists"},{"key":"arm","operator":"Exists"}],"volumes":[{"emptyDir":{},"name":"cache"},{"emptyDir":{},"name":"tmp"}]}}}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-41>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edits.v2"],"object":{}}

      MANIFEST:

  - run: helm get metadata edits --namespace=shop --output=json
    in: <root>/edits
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"edits","chart":"edits","version":"1.0.0","appVersion":"","labels":{"modifiedAt":"<time-step-3>","name":"edits","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"<time-step-3>","applyMethod":"ssa"}

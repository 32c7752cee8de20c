format: 2
scenario: shared-fields
description: The chart changes objects to which a colleague has written too, and takes others over. Each is named after its case. Helm 3 patches them and Helm 4 applies them, so other fields go, stay or conflict.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:3c87401aeea1ac79ab788fc079c3603e54ebe929ed6ee36a9b11bcaf4a137e83
scenario_digest: sha256:74b92235bd98d20ac7649be796773a01
steps:
- preview: preview
  files:
    by-hand.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {theirs: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {b: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: two}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}
      data: {theirs: Q0FOQVJZLWNyZWRlbnRpYWxzLXRoZWlycw==}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      data: {theirs: Q0FOQVJZLWNyZWRlbnRpYWxzLXRoZWlycw==}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: large}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-as-it-is, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-and-changed, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: one, theirs: one}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: Q0FOQVJZLWNyZWRlbnRpYWxzLWE=}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over-as-it-is, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      data: {a: Q0FOQVJZLWNyZWRlbnRpYWxzLWE=}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}}
      spec: {size: small}
    cases/Chart.yaml: |-
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/crds/widget.yaml: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
    cases/templates/objects.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: null
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {a: one, theirs: null}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: two}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: three}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: one}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      stringData: {a: CANARY-credentials-b}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drops-replicas}
      spec:
        selector: {matchLabels: {app: drops-replicas}}
        template:
          metadata: {labels: {app: drops-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: nulls-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-replicas}}
        template:
          metadata: {labels: {app: nulls-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: nulls-ignored-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-ignored-replicas}}
        template:
          metadata: {labels: {app: nulls-ignored-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: names-a-variable-twice}
      spec:
        replicas: 0
        selector: {matchLabels: {app: names-a-variable-twice}}
        template:
          metadata: {labels: {app: names-a-variable-twice}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1', env: [{name: A, value: one}, {name: A, value: two}]}]}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: small}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-as-it-is}
      data: {a: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-and-changed}
      data: {a: two}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over}
      stringData: {a: CANARY-credentials-new}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over-as-it-is}
      stringData: {a: CANARY-credentials-a}
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-taken-over}
      spec: {size: large}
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
          ignoreDifferences:
          - kind: Deployment
            name: nulls-ignored-replicas
            paths:
            - spec.replicas
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      v4.3.0
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}
      data: {a: Q0FOQVJZLWNyZWRlbnRpYWxzLWE= }

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      stringData: {a: CANARY-credentials-a}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {a: one, b: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drops-replicas}
      spec:
        replicas: 0
        selector: {matchLabels: {app: drops-replicas}}
        template:
          metadata: {labels: {app: drops-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: nulls-ignored-replicas}
      spec:
        replicas: 0
        selector: {matchLabels: {app: nulls-ignored-replicas}}
        template:
          metadata: {labels: {app: nulls-ignored-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: names-a-variable-twice}
      spec:
        replicas: 0
        selector: {matchLabels: {app: names-a-variable-twice}}
        template:
          metadata: {labels: {app: names-a-variable-twice}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1', env: [{name: A, value: one}]}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: nulls-replicas}
      spec:
        replicas: 0
        selector: {matchLabels: {app: nulls-replicas}}
        template:
          metadata: {labels: {app: nulls-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: small}


  - run: helm template cases ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      stringData: {a: CANARY-credentials-b}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over}
      stringData: {a: CANARY-credentials-new}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over-as-it-is}
      stringData: {a: CANARY-credentials-a}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: null

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {a: one, theirs: null}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: two}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: three}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-as-it-is}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-and-changed}
      data: {a: two}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drops-replicas}
      spec:
        selector: {matchLabels: {app: drops-replicas}}
        template:
          metadata: {labels: {app: drops-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: nulls-ignored-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-ignored-replicas}}
        template:
          metadata: {labels: {app: nulls-ignored-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: names-a-variable-twice}
      spec:
        replicas: 0
        selector: {matchLabels: {app: names-a-variable-twice}}
        template:
          metadata: {labels: {app: names-a-variable-twice}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1', env: [{name: A, value: one}, {name: A, value: two}]}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: nulls-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-replicas}}
        template:
          metadata: {labels: {app: nulls-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: small}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-taken-over}
      spec: {size: large}
    stderr: &template |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
  - run: helm show crds ./
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}

  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2+

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.37.2 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingAdmissionPolicy admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest certificates.k8s.io/v1/ClusterTrustBundle certificates.k8s.io/v1/PodCertificateRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v1 example.com/v1/Widget flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/DeviceTaintRule resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass storagemigration.k8s.io/v1 storagemigration.k8s.io/v1/StorageVersionMigration v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest

  - run: helm template cases ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/cases/crds/widget.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml

    stderr: *template
  - run: helm show crds <tmp>/files
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: cases/crds/widget.yaml
      ---
      # Source: cases/crds/widget.yaml
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}


      ---
      # File of the render: cases/templates/objects.yaml
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-drops-shared-data}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-keeps-shared-data}
      stringData: {a: CANARY-credentials-b}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over}
      stringData: {a: CANARY-credentials-new}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: secret-taken-over-as-it-is}
      stringData: {a: CANARY-credentials-a}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-map}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-shared-map}
      data: null

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: empties-a-shared-map}
      data: {}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: adds-a-shared-map}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: drops-a-shared-key}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nulls-a-key-of-others}
      data: {a: one, theirs: null}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-first}
      data: {a: two}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed-by-hand-otherwise}
      data: {a: three}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-changed-by-hand}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-as-it-is}
      data: {a: one}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: taken-over-and-changed}
      data: {a: two}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: drops-replicas}
      spec:
        selector: {matchLabels: {app: drops-replicas}}
        template:
          metadata: {labels: {app: drops-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: nulls-ignored-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-ignored-replicas}}
        template:
          metadata: {labels: {app: nulls-ignored-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: names-a-variable-twice}
      spec:
        replicas: 0
        selector: {matchLabels: {app: names-a-variable-twice}}
        template:
          metadata: {labels: {app: names-a-variable-twice}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1', env: [{name: A, value: one}, {name: A, value: two}]}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: nulls-replicas}
      spec:
        replicas: null
        selector: {matchLabels: {app: nulls-replicas}}
        template:
          metadata: {labels: {app: nulls-replicas}}
          spec: {containers: [{name: web, image: 'nginx:1.29.1'}]}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-changed-by-hand}
      spec: {size: small}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: custom-taken-over}
      spec: {size: large}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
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
          {"name":["v1","Secret","shop","secret-drops-shared-data"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWNyZWRlbnRpYWxzLWE=","theirs":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRoZWlycw=="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"secret-drops-shared-data","namespace":"shop","uid":"<uid-1>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","secret-keeps-shared-data"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWNyZWRlbnRpYWxzLWE=","theirs":"Q0FOQVJZLWNyZWRlbnRpYWxzLXRoZWlycw=="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:stringData":{"f:a":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"secret-keeps-shared-data","namespace":"shop","uid":"<uid-2>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","secret-taken-over"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWNyZWRlbnRpYWxzLWE="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"secret-taken-over","namespace":"shop","uid":"<uid-3>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","secret-taken-over-as-it-is"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWNyZWRlbnRpYWxzLWE="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"secret-taken-over-as-it-is","namespace":"shop","uid":"<uid-4>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","drops-a-shared-map"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"drops-a-shared-map","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","nulls-a-shared-map"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"nulls-a-shared-map","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","empties-a-shared-map"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"empties-a-shared-map","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","adds-a-shared-map"],"object":{"apiVersion":"v1","data":{"theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"adds-a-shared-map","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","drops-a-shared-key"],"object":{"apiVersion":"v1","data":{"a":"one","b":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:b":{}}},"manager":"colleague","operation":"Apply"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"drops-a-shared-key","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","nulls-a-key-of-others"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"nulls-a-key-of-others","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","changed-by-hand-first"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"changed-by-hand-first","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","changed-by-hand-otherwise"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"changed-by-hand-otherwise","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","only-changed-by-hand"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"only-changed-by-hand","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","taken-over-as-it-is"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"taken-over-as-it-is","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","taken-over-and-changed"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:theirs":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"taken-over-and-changed","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["apps/v1","Deployment","shop","drops-replicas"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"drops-replicas","namespace":"shop","uid":"<uid-16>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"drops-replicas"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"drops-replicas"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","nulls-ignored-replicas"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"nulls-ignored-replicas","namespace":"shop","uid":"<uid-17>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"nulls-ignored-replicas"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"nulls-ignored-replicas"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","names-a-variable-twice"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"names-a-variable-twice","namespace":"shop","uid":"<uid-18>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"names-a-variable-twice"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"names-a-variable-twice"}},"spec":{"containers":[{"env":[{"name":"A","value":"one"}],"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","StatefulSet","shop","nulls-replicas"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"nulls-replicas","namespace":"shop","uid":"<uid-19>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"nulls-replicas"}},"serviceName":"","template":{"metadata":{"labels":{"app":"nulls-replicas"}},"spec":{"containers":[{"image":"nginx:1.29.1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"maxUnavailable":1,"partition":0},"type":"RollingUpdate"}}}}
          {"name":["example.com/v1","Widget","shop","custom-changed-by-hand"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:size":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"custom-changed-by-hand","namespace":"shop","uid":"<uid-20>"},"spec":{"size":"large"}}}
          {"name":["example.com/v1","Widget","shop","custom-taken-over"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:size":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-6>"}],"name":"custom-taken-over","namespace":"shop","uid":"<uid-21>"},"spec":{"size":"small"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"widgets.example.com","uid":"<uid-22>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"properties":{"spec":{"properties":{"size":{"type":"string"}},"type":"object"}},"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-23>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}

      MANIFEST:

  - run: helm get metadata cases --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"cases","chart":"cases","version":"1.0.0","appVersion":"","labels":{"modifiedAt":"<time-step-4>","name":"cases","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"<time-step-4>","applyMethod":"ssa"}

format: 2
scenario: stated-fields
description: 'A release takes over objects whose fields the chart spells otherwise, leaves empty, or really changes: only the last are on the row. Its crds differ from the cluster''s in each way that counts, and in some that don''t.'
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:c5059fc3e69324120b284fb372e965d2536e238cce78a3483cc2de4ccb49fe4d
scenario_digest: sha256:ab59cfa0eb9dbe04677bd7957eb9c78b
steps:
- preview: preview
  files:
    cases/Chart.yaml: |-
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: rules.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Rule, plural: rules}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  same-but-described: {type: object, description: b, default: null, properties: {a: {type: string, description: b}}}
                  same-but-false: {type: string, nullable: false, enum: []}
                  same-but-items-described: {type: array, items: {type: string, description: b}}
                  zero-minimum: {type: integer, minimum: 0}
                  false-default: {type: boolean, default: false}
                  items: {type: array, items: {type: integer}}
                  values: {type: object, additionalProperties: true}
                  added: {type: string}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: boxes.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Box, plural: boxes}
        versions:
          - {name: v1, served: true, storage: true, schema: &open {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
          - {name: v2, served: true, storage: false, schema: *open}
          - {name: v3, served: false, storage: false, schema: *open}
    cases/templates/objects.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: workload
        creationTimestamp: null
        labels: {kept: a, emptied: null, nulled: null, added-empty: '', added-null: null}
        finalizers: [example.com/b, example.com/c]
      spec:
        replicas: 0
        minReadySeconds: 0
        paused: false
        revisionHistoryLimit: null
        strategy: {type: RollingUpdate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web, target: 1k}, annotations: {}}
          spec:
            hostname: 1k
            subdomain: ''
            dnsPolicy: ''
            hostNetwork: true
            priorityClassName: ''
            nodeSelector: {pool: a}
            tolerations: [{key: a, operator: Exists, effect: NoSchedule}]
            securityContext: {}
            imagePullSecrets: []
            hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
            dnsConfig: {searches: [a], options: []}
            volumes: [{name: cache, emptyDir: {sizeLimit: 1024Mi}}]
            containers:
              - name: changed
                image: web:2
                args: [a, c]
                command: [a, '', b]
                resources: {limits: {cpu: 1001m, memory: 1k}}
                ports: [{containerPort: 81, name: other}, {containerPort: 80, protocol: '', name: web}]
                env: [{name: NEW, value: a}, {name: A, value: b}]
              - name: respelled
                image: web:1
                imagePullPolicy: null
                resources: {limits: {cpu: 1000m, memory: 1024Mi, ephemeral-storage: '1e3'}, requests: {cpu: 0.5, memory: 1024, ephemeral-storage: 1000000000n}}
                ports: [{containerPort: 53, name: tcp}, {containerPort: 53, protocol: UDP, name: udp}]
                env: [{name: A, value: a}, {name: B, value: '', valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
      status: {replicas: 5}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: quota}
      spec: {hard: {count/gadgets.example.com: 1000, requests.storage: 1024Pi}}
      ---
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: custom}
      spec:
        {whole: 1.0, fraction: 1.50, one: true, limits: {cpu: 1000m}, replicas: null, list: [{a: 1}], map-for-list: [a], list-for-map: {a: 1},
         empty-map: {}, empty-list: [], filled: {}, was-null: {a: 1}, word-for-map: {a: 1}, holes: [0],
         new-zero: 0, new-false: false, new-empty: '', new-null: null, new-map: {}, new-list: [], new-items: [{a: 1}, {a: 2}]}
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
    newer-word/Chart.yaml: |-
      {apiVersion: v2, name: newer-word, version: 1.0.0}
    newer-word/crds/kind.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: policies.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Policy, plural: policies}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {mode: &mode {type: string, enum: [old, new]}, kept: {type: string}, free: *mode, level: {type: integer, enum: [1, 2]}}}}
    newer-word/templates/object.yaml: |
      {apiVersion: example.com/v1, kind: Policy, metadata: {name: a}, mode: new, kept: old, free: new, level: 2}
    served.yaml: |
      apiVersion: v1
      kind: List
      items:
      - &kind
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec: &spec
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions: [&open {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
      - <<: *kind
        metadata: {name: rules.example.com}
        spec:
          <<: *spec
          names: {kind: Rule, plural: rules}
          versions:
            - <<: *open
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    same-but-described: {type: object, description: a, properties: {a: {type: string}}}
                    same-but-false: {type: string}
                    same-but-items-described: {type: array, items: {type: string}}
                    zero-minimum: {type: integer}
                    false-default: {type: boolean}
                    items: {type: array, items: {type: string}}
                    values: {type: object, additionalProperties: {type: string}}
                    dropped: {type: string}
      - <<: *kind
        metadata: {name: boxes.example.com}
        spec: {<<: *spec, names: {kind: Box, plural: boxes}, versions: [*open, {<<: *open, name: v0, storage: false}]}
      - <<: *kind
        metadata: {name: policies.example.com}
        spec:
          <<: *spec
          names: {kind: Policy, plural: policies}
          versions: [{<<: *open, schema: {openAPIV3Schema: {type: object, properties: {mode: &mode {type: string, enum: [old]}, kept: *mode, free: {type: string}, level: {type: integer, enum: [1]}}}}}]
    sluiceway.yaml: |
      stacks:
      - path: cases
        tool: helm
        options:
          release: cases
          namespace: shop
          chart: ./
      - path: newer-word
        tool: helm
        options:
          release: newer-word
          namespace: shop
          chart: ./
    there.yaml: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: &marks
          name: workload
          labels: {app.kubernetes.io/managed-by: Helm, kept: a, emptied: '', nulled: a}
          annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
          finalizers: [example.com/a, example.com/b]
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web, target: '1000'}}
            spec:
              hostname: '1000'
              subdomain: a
              nodeSelector: {pool: a, extra: a}
              tolerations: [{key: a, operator: Exists}, {key: b, operator: Exists}]
              securityContext: {runAsUser: 1}
              volumes: [{name: cache, emptyDir: {sizeLimit: 1Gi}}]
              containers:
                - name: respelled
                  image: web:1
                  resources: {limits: {cpu: 1, memory: 1Gi, ephemeral-storage: 1k}, requests: {cpu: 500m, memory: 1Ki, ephemeral-storage: 1}}
                  ports: [{containerPort: 53, protocol: UDP, name: udp}, {containerPort: 53, name: tcp}]
                  env: [{name: A, value: a}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                - name: changed
                  image: web:1
                  args: [a, b, c]
                  command: [a]
                  resources: {limits: {cpu: 1, memory: 1Ki}}
                  ports: [{containerPort: 80, name: http}]
                  env: [{name: THEIRS, value: a}, {name: A, value: a}]
      - {apiVersion: v1, kind: ResourceQuota, metadata: {<<: *marks, name: quota, finalizers: []}, spec: {hard: {count/gadgets.example.com: 1k, requests.storage: 1Ei}}}
      - apiVersion: example.com/v1
        kind: Gear
        metadata: {<<: *marks, name: custom, finalizers: []}
        spec:
          {whole: 1, fraction: 1.5, one: 1, limits: {cpu: 1}, replicas: 1, list: [{a: 1, b: 1}, {a: 2}], map-for-list: {a: 1}, list-for-map: [a],
           empty-map: {}, empty-list: [], filled: {a: 1}, was-null: null, word-for-map: a, holes: [null]}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v4.3.0
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm show crds ./
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: rules.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Rule, plural: rules}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  same-but-described: {type: object, description: b, default: null, properties: {a: {type: string, description: b}}}
                  same-but-false: {type: string, nullable: false, enum: []}
                  same-but-items-described: {type: array, items: {type: string, description: b}}
                  zero-minimum: {type: integer, minimum: 0}
                  false-default: {type: boolean, default: false}
                  items: {type: array, items: {type: integer}}
                  values: {type: object, additionalProperties: true}
                  added: {type: string}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: boxes.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Box, plural: boxes}
        versions:
          - {name: v1, served: true, storage: true, schema: &open {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
          - {name: v2, served: true, storage: false, schema: *open}
          - {name: v3, served: false, storage: false, schema: *open}

  - run: helm template cases ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: quota}
      spec: {hard: {count/gadgets.example.com: 1000, requests.storage: 1024Pi}}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: workload
        creationTimestamp: null
        labels: {kept: a, emptied: null, nulled: null, added-empty: '', added-null: null}
        finalizers: [example.com/b, example.com/c]
      spec:
        replicas: 0
        minReadySeconds: 0
        paused: false
        revisionHistoryLimit: null
        strategy: {type: RollingUpdate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web, target: 1k}, annotations: {}}
          spec:
            hostname: 1k
            subdomain: ''
            dnsPolicy: ''
            hostNetwork: true
            priorityClassName: ''
            nodeSelector: {pool: a}
            tolerations: [{key: a, operator: Exists, effect: NoSchedule}]
            securityContext: {}
            imagePullSecrets: []
            hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
            dnsConfig: {searches: [a], options: []}
            volumes: [{name: cache, emptyDir: {sizeLimit: 1024Mi}}]
            containers:
              - name: changed
                image: web:2
                args: [a, c]
                command: [a, '', b]
                resources: {limits: {cpu: 1001m, memory: 1k}}
                ports: [{containerPort: 81, name: other}, {containerPort: 80, protocol: '', name: web}]
                env: [{name: NEW, value: a}, {name: A, value: b}]
              - name: respelled
                image: web:1
                imagePullPolicy: null
                resources: {limits: {cpu: 1000m, memory: 1024Mi, ephemeral-storage: '1e3'}, requests: {cpu: 0.5, memory: 1024, ephemeral-storage: 1000000000n}}
                ports: [{containerPort: 53, name: tcp}, {containerPort: 53, protocol: UDP, name: udp}]
                env: [{name: A, value: a}, {name: B, value: '', valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
      status: {replicas: 5}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: custom}
      spec:
        {whole: 1.0, fraction: 1.50, one: true, limits: {cpu: 1000m}, replicas: null, list: [{a: 1}], map-for-list: [a], list-for-map: {a: 1},
         empty-map: {}, empty-list: [], filled: {}, was-null: {a: 1}, word-for-map: {a: 1}, holes: [0],
         new-zero: 0, new-false: false, new-empty: '', new-null: null, new-map: {}, new-list: [], new-items: [{a: 1}, {a: 2}]}
    stderr: &template |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |2+

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.37.2 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingAdmissionPolicy admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest certificates.k8s.io/v1/ClusterTrustBundle certificates.k8s.io/v1/PodCertificateRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v0 example.com/v0/Box example.com/v1 example.com/v1/Box example.com/v1/Gear example.com/v1/Policy example.com/v1/Rule flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/DeviceTaintRule resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass storagemigration.k8s.io/v1 storagemigration.k8s.io/v1/StorageVersionMigration v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest

  - run: helm template cases ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/cases/crds/kinds.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml

    stderr: *template
  - run: helm show crds <tmp>/files
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: cases/crds/kinds.yaml
      ---
      # Source: cases/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: rules.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Rule, plural: rules}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  same-but-described: {type: object, description: b, default: null, properties: {a: {type: string, description: b}}}
                  same-but-false: {type: string, nullable: false, enum: []}
                  same-but-items-described: {type: array, items: {type: string, description: b}}
                  zero-minimum: {type: integer, minimum: 0}
                  false-default: {type: boolean, default: false}
                  items: {type: array, items: {type: integer}}
                  values: {type: object, additionalProperties: true}
                  added: {type: string}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: boxes.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Box, plural: boxes}
        versions:
          - {name: v1, served: true, storage: true, schema: &open {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
          - {name: v2, served: true, storage: false, schema: *open}
          - {name: v3, served: false, storage: false, schema: *open}


      ---
      # File of the render: cases/templates/objects.yaml
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: quota}
      spec: {hard: {count/gadgets.example.com: 1000, requests.storage: 1024Pi}}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: workload
        creationTimestamp: null
        labels: {kept: a, emptied: null, nulled: null, added-empty: '', added-null: null}
        finalizers: [example.com/b, example.com/c]
      spec:
        replicas: 0
        minReadySeconds: 0
        paused: false
        revisionHistoryLimit: null
        strategy: {type: RollingUpdate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web, target: 1k}, annotations: {}}
          spec:
            hostname: 1k
            subdomain: ''
            dnsPolicy: ''
            hostNetwork: true
            priorityClassName: ''
            nodeSelector: {pool: a}
            tolerations: [{key: a, operator: Exists, effect: NoSchedule}]
            securityContext: {}
            imagePullSecrets: []
            hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
            dnsConfig: {searches: [a], options: []}
            volumes: [{name: cache, emptyDir: {sizeLimit: 1024Mi}}]
            containers:
              - name: changed
                image: web:2
                args: [a, c]
                command: [a, '', b]
                resources: {limits: {cpu: 1001m, memory: 1k}}
                ports: [{containerPort: 81, name: other}, {containerPort: 80, protocol: '', name: web}]
                env: [{name: NEW, value: a}, {name: A, value: b}]
              - name: respelled
                image: web:1
                imagePullPolicy: null
                resources: {limits: {cpu: 1000m, memory: 1024Mi, ephemeral-storage: '1e3'}, requests: {cpu: 0.5, memory: 1024, ephemeral-storage: 1000000000n}}
                ports: [{containerPort: 53, name: tcp}, {containerPort: 53, protocol: UDP, name: udp}]
                env: [{name: A, value: a}, {name: B, value: '', valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
      status: {replicas: 5}

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: custom}
      spec:
        {whole: 1.0, fraction: 1.50, one: true, limits: {cpu: 1000m}, replicas: null, list: [{a: 1}], map-for-list: [a], list-for-map: {a: 1},
         empty-map: {}, empty-list: [], filled: {}, was-null: {a: 1}, word-for-map: {a: 1}, holes: [0],
         new-zero: 0, new-false: false, new-empty: '', new-null: null, new-map: {}, new-list: [], new-items: [{a: 1}, {a: 2}]}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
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
          {"name":["v1","ResourceQuota","shop","quota"],"object":{"apiVersion":"v1","kind":"ResourceQuota","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm","emptied":"","kept":"a","nulled":"a"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:emptied":{},"f:kept":{},"f:nulled":{}}},"f:spec":{"f:hard":{"f:count/gadgets.example.com":{},"f:requests.storage":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-4>"}],"name":"quota","namespace":"shop","uid":"<uid-1>"},"spec":{"hard":{"count/gadgets.example.com":"1k","requests.storage":"1Ei"}}}}
          {"name":["apps/v1","Deployment","shop","workload"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","finalizers":["example.com/a","example.com/b"],"labels":{"app.kubernetes.io/managed-by":"Helm","emptied":"","kept":"a","nulled":"a"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:finalizers":{"v:\"example.com/a\"":{},"v:\"example.com/b\"":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:emptied":{},"f:kept":{},"f:nulled":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{},"f:target":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"changed\"}":{".":{},"f:args":{},"f:command":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"THEIRS\"}":{".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}}},"f:resources":{"f:limits":{"f:cpu":{},"f:memory":{}}}},"k:{\"name\":\"respelled\"}":{".":{},"f:env":{"k:{\"name\":\"A\"}":{".":{},"f:name":{},"f:value":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{},"f:valueFrom":{"f:fieldRef":{}}}},"f:image":{},"f:name":{},"f:ports":{"k:{\"containerPort\":53,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{}},"k:{\"containerPort\":53,\"protocol\":\"UDP\"}":{".":{},"f:containerPort":{},"f:name":{},"f:protocol":{}}},"f:resources":{"f:limits":{"f:cpu":{},"f:ephemeral-storage":{},"f:memory":{}},"f:requests":{"f:cpu":{},"f:ephemeral-storage":{},"f:memory":{}}}}},"f:hostname":{},"f:nodeSelector":{},"f:securityContext":{"f:runAsUser":{}},"f:subdomain":{},"f:tolerations":{},"f:volumes":{"k:{\"name\":\"cache\"}":{".":{},"f:emptyDir":{"f:sizeLimit":{}},"f:name":{}}}}}}},"manager":"colleague","operation":"Apply","time":"<time-step-4>"}],"name":"workload","namespace":"shop","uid":"<uid-2>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web","target":"1000"}},"spec":{"containers":[{"env":[{"name":"A","value":"a"},{"name":"B","valueFrom":{"fieldRef":{"apiVersion":"v1","fieldPath":"metadata.name"}}}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"respelled","ports":[{"containerPort":53,"name":"udp","protocol":"UDP"},{"containerPort":53,"name":"tcp","protocol":"TCP"}],"resources":{"limits":{"cpu":"1","ephemeral-storage":"1k","memory":"1Gi"},"requests":{"cpu":"500m","ephemeral-storage":"1","memory":"1Ki"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"},{"args":["a","b","c"],"command":["a"],"env":[{"name":"THEIRS","value":"a"},{"name":"A","value":"a"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"changed","ports":[{"containerPort":80,"name":"http","protocol":"TCP"}],"resources":{"limits":{"cpu":"1","memory":"1Ki"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","hostname":"1000","nodeSelector":{"extra":"a","pool":"a"},"restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{"runAsUser":1},"subdomain":"a","terminationGracePeriodSeconds":30,"tolerations":[{"key":"a","operator":"Exists"},{"key":"b","operator":"Exists"}],"volumes":[{"emptyDir":{"sizeLimit":"1Gi"},"name":"cache"}]}}}}}
          {"name":["example.com/v1","Gear","shop","custom"],"object":{"apiVersion":"example.com/v1","kind":"Gear","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm","emptied":"","kept":"a","nulled":"a"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:emptied":{},"f:kept":{},"f:nulled":{}}},"f:spec":{".":{},"f:empty-list":{},"f:empty-map":{},"f:filled":{".":{},"f:a":{}},"f:fraction":{},"f:holes":{},"f:limits":{".":{},"f:cpu":{}},"f:list":{},"f:list-for-map":{},"f:map-for-list":{".":{},"f:a":{}},"f:one":{},"f:replicas":{},"f:was-null":{},"f:whole":{},"f:word-for-map":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-4>"}],"name":"custom","namespace":"shop","uid":"<uid-3>"},"spec":{"empty-list":[],"empty-map":{},"filled":{"a":1},"fraction":1.5,"holes":[null],"limits":{"cpu":1},"list":[{"a":1,"b":1},{"a":2}],"list-for-map":["a"],"map-for-list":{"a":1},"one":1,"replicas":1,"was-null":null,"whole":1,"word-for-map":"a"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","rules.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl","operation":"Apply","time":"<time-step-2>"}],"name":"rules.example.com","uid":"<uid-4>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Rule","listKind":"RuleList","plural":"rules","singular":"rule"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"properties":{"dropped":{"type":"string"},"false-default":{"type":"boolean"},"items":{"items":{"type":"string"},"type":"array"},"same-but-described":{"description":"a","properties":{"a":{"type":"string"}},"type":"object"},"same-but-false":{"type":"string"},"same-but-items-described":{"items":{"type":"string"},"type":"array"},"values":{"additionalProperties":{"type":"string"},"type":"object"},"zero-minimum":{"type":"integer"}},"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","boxes.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl","operation":"Apply","time":"<time-step-2>"}],"name":"boxes.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Box","listKind":"BoxList","plural":"boxes","singular":"box"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true},{"name":"v0","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":false}]}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","gears.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl","operation":"Apply","time":"<time-step-2>"}],"name":"gears.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Gear","listKind":"GearList","plural":"gears","singular":"gear"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all newer-word --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: policies.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Policy, plural: policies}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {mode: &mode {type: string, enum: [old, new]}, kept: {type: string}, free: *mode, level: {type: integer, enum: [1, 2]}}}}

  - run: helm template newer-word ./ --namespace=shop --dry-run=server
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: newer-word/templates/object.yaml
      {apiVersion: example.com/v1, kind: Policy, metadata: {name: a}, mode: new, kept: old, free: new, level: 2}
    stderr: *template
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm template newer-word ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/newer-word/crds/kind.yaml
      wrote <tmp>/output/newer-word/templates/object.yaml

    stderr: *template
  - run: helm show crds <tmp>/files
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: newer-word/crds/kind.yaml
      ---
      # Source: newer-word/crds/kind.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: policies.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Policy, plural: policies}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {mode: &mode {type: string, enum: [old, new]}, kept: {type: string}, free: *mode, level: {type: integer, enum: [1, 2]}}}}


      ---
      # File of the render: newer-word/templates/object.yaml
      ---
      # Source: newer-word/templates/object.yaml
      {apiVersion: example.com/v1, kind: Policy, metadata: {name: a}, mode: new, kept: old, free: new, level: 2}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/newer-word
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-11>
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
          {"name":["example.com/v1","Policy","shop","a"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","policies.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl","operation":"Apply","time":"<time-step-2>"}],"name":"policies.example.com","uid":"<uid-9>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Policy","listKind":"PolicyList","plural":"policies","singular":"policy"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"properties":{"free":{"type":"string"},"kept":{"enum":["old"],"type":"string"},"level":{"enum":[1],"type":"integer"},"mode":{"enum":["old"],"type":"string"}},"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}

      MANIFEST:


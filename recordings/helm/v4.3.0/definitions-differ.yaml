format: 2
scenario: definitions-differ
description: 'Custom objects that don''t fit what the cluster serves: their kind or a field is newer, or unknown.'
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:b3345dd55b35ba51dfbfd35fec9056aa22b25e5f78bcec50ab86566ef9b9970b
scenario_digest: sha256:82155ecf935f62a7bc009b4c0938ff2a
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
    needs-its-crds/Chart.yaml: |-
      {apiVersion: v2, name: needs-its-crds, version: 1.0.0}
    needs-its-crds/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    needs-its-crds/charts/part/crds/kinds.yaml: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
    needs-its-crds/templates/objects.yaml: |
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
    needs-its-crds/templates/spring.yaml: |
      ---
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}
    served.yaml: |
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
    sluiceway.yaml: |
      stacks:
      - path: upgrading
        tool: helm
        options:
          release: upgrading
          namespace: shop
          chart: ./
      - path: needs-its-crds
        tool: helm
        options:
          release: needs-its-crds
          namespace: shop
          chart: ./
      - path: unknown-field
        tool: helm
        options:
          release: unknown-field
          namespace: shop
          chart: ./
    unknown-field/Chart.yaml: |-
      {apiVersion: v2, name: unknown-field, version: 1.0.0}
    unknown-field/templates/objects.yaml: |
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: misspelt}
      spec: {sise: small}
    upgrading/Chart.yaml: |-
      {apiVersion: v2, name: upgrading, version: 1.0.0}
    upgrading/crds/kinds.yaml: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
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
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}
    upgrading/templates/objects.yaml: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}
      ---
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: newer}
      spec: {colour: red}
      ---
      apiVersion: example.com/v1
      kind: Unserved
      metadata: {name: made-by-an-operator, annotations: {helm.sh/hook: post-upgrade}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v4.3.0
  - run: "helm get all needs-its-crds --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: needs-its-crds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}


  - run: helm template needs-its-crds ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
      Error: unable to build kubernetes objects from release manifest: resource mapping not found for name: "coil" namespace: "" from "": no matches for kind "Spring" in version "example.com/v1"
      ensure CRDs are installed first
  - run: helm show crds ./
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}

  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    stdout: &template |2+

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.37.2 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingAdmissionPolicy admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest certificates.k8s.io/v1/ClusterTrustBundle certificates.k8s.io/v1/PodCertificateRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v1 example.com/v1/Gadget example.com/v1/Widget flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/DeviceTaintRule resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass storagemigration.k8s.io/v1 storagemigration.k8s.io/v1/StorageVersionMigration v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest

  - run: helm template needs-its-crds ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/needs-its-crds/charts/part/crds/kinds.yaml
      wrote <tmp>/output/needs-its-crds/templates/objects.yaml
      wrote <tmp>/output/needs-its-crds/templates/spring.yaml

    stderr: &template-2 |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
  - run: helm show crds <tmp>/files
    in: <root>/needs-its-crds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: needs-its-crds/charts/part/crds/kinds.yaml
      ---
      # Source: needs-its-crds/charts/part/crds/kinds.yaml
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}


      ---
      # File of the render: needs-its-crds/templates/objects.yaml
      ---
      # Source: needs-its-crds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}


      ---
      # File of the render: needs-its-crds/templates/spring.yaml
      ---
      # Source: needs-its-crds/templates/spring.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}


  - run: helm version --short
    in: <root>/unknown-field
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all unknown-field --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unknown-field
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: release: not found
  - run: helm template unknown-field ./ --namespace=shop --dry-run=server
    in: <root>/unknown-field
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: unknown-field/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: misspelt}
      spec: {sise: small}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/unknown-field
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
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
          {"name":["example.com/v1","Widget","shop","misspelt"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"metadata\":{\"annotations\":{},\"name\":\"widgets.example.com\"},\"spec\":{\"group\":\"example.com\",\"names\":{\"kind\":\"Widget\",\"plural\":\"widgets\"},\"scope\":\"Namespaced\",\"versions\":[{\"name\":\"v1\",\"schema\":{\"openAPIV3Schema\":{\"properties\":{\"spec\":{\"properties\":{\"size\":{\"type\":\"string\"}},\"type\":\"object\"}},\"type\":\"object\"}},\"served\":true,\"storage\":true}]}}\n"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:kubectl.kubernetes.io/last-applied-configuration":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-client-side-apply","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-1>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"properties":{"spec":{"properties":{"size":{"type":"string"}},"type":"object"}},"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-3>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all upgrading --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}


  - run: helm template upgrading ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}

      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: newer}
      spec: {colour: red}
      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Unserved
      metadata: {name: made-by-an-operator, annotations: {helm.sh/hook: post-upgrade}}

    stderr: *template-2
  - run: helm show crds ./
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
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
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}

  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template upgrading ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/upgrading/crds/kinds.yaml
      wrote <tmp>/output/upgrading/templates/objects.yaml
      wrote <tmp>/output/upgrading/templates/objects.yaml
      wrote <tmp>/output/upgrading/templates/objects.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: upgrading/crds/kinds.yaml
      ---
      # Source: upgrading/crds/kinds.yaml
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}}}}}}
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
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}


      ---
      # File of the render: upgrading/templates/objects.yaml
      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gadget, plural: gadgets}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string}, colour: {type: string}}}}}}

      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: newer}
      spec: {colour: red}

      ---
      # Source: upgrading/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Unserved
      metadata: {name: made-by-an-operator, annotations: {helm.sh/hook: post-upgrade}}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/upgrading
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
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
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","gadgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"upgrading","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"gadgets.example.com","uid":"<uid-4>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Gadget","listKind":"GadgetList","plural":"gadgets","singular":"gadget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"properties":{"spec":{"properties":{"size":{"type":"string"}},"type":"object"}},"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["example.com/v1","Gadget","shop","newer"],"object":{}}
          {"name":["example.com/v1","Unserved","shop","made-by-an-operator"]}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"metadata\":{\"annotations\":{},\"name\":\"widgets.example.com\"},\"spec\":{\"group\":\"example.com\",\"names\":{\"kind\":\"Widget\",\"plural\":\"widgets\"},\"scope\":\"Namespaced\",\"versions\":[{\"name\":\"v1\",\"schema\":{\"openAPIV3Schema\":{\"properties\":{\"spec\":{\"properties\":{\"size\":{\"type\":\"string\"}},\"type\":\"object\"}},\"type\":\"object\"}},\"served\":true,\"storage\":true}]}}\n"},"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:kubectl.kubernetes.io/last-applied-configuration":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-client-side-apply","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-1>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"properties":{"spec":{"properties":{"size":{"type":"string"}},"type":"object"}},"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","unserveds.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.upgrading.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.upgrading.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-5>","name":"upgrading","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.upgrading.v1","namespace":"shop","uid":"<uid-5>"},"type":"helm.sh/release.v1"}}

      MANIFEST:


format: 2
scenario: destroy-definitions
description: Destroys that delete a definition, a namespace or an owner, or that an account may not do. A stale hash is refused.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:7c9871980a30b584976f977ce33476d829fb9ef5ff129d43944339e4d23bea6c
scenario_digest: sha256:631b68f87165242af2b879c8575fa1a0
steps:
- preview: kind-in-use
  files:
    cases/Chart.yaml: |-
      {apiVersion: v2, name: cases, version: 1.0.0, dependencies: [{name: part, version: 1.0.0}]}
    cases/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    cases/objects.yaml: |
      whole:
        - {name: owner}
        - {name: passing, hook: "post-install,pre-delete", deletePolicy: before-hook-creation}
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: widgets.example.com
          spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
        - {kind: Widget, name: kept, only: upgrade, metadata: {annotations: &keep {helm.sh/resource-policy: keep}}}
        - {name: owned, only: upgrade, metadata: {annotations: *keep, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "{{ lookup "v1" "ConfigMap" "shop" "owner" | dig "metadata" "uid" "" }}"}]}}
      claims:
        - kind: StatefulSet
          name: db
          spec:
            replicas: 0
            volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
            selector: {matchLabels: {app: db}}
            template: {metadata: {labels: {app: db}}, spec: {containers: [{name: web, image: "web:1"}]}}
      account:
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: limited, rules: [{apiGroups: ["", apps, rbac.authorization.k8s.io], resources: ["*"], verbs: [get]}, {apiGroups: [""], resources: [secrets], verbs: [list, update]}]}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, name: limited, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: limited}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: limited}]}
      living: [{kind: Widget, name: needed}]
    cases/templates/_object.tpl: |
      {{- define "object" }}
      {{- $metadata := set (.metadata | default dict) "name" .name }}
      {{- range $key, $annotation := dict "hook" "helm.sh/hook" "deletePolicy" "helm.sh/hook-delete-policy" }}
      {{- with get $ $key }}{{ $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) $annotation .) }}{{ end }}
      {{- end }}
      {{- $kind := .kind | default "ConfigMap" }}
      {{- $versions := dict "DaemonSet" "apps/v1" "Deployment" "apps/v1" "StatefulSet" "apps/v1" "Job" "batch/v1" "Widget" "example.com/v1" }}
      {{- $object := set (omit . "name" "hook" "deletePolicy" "only") "metadata" $metadata }}
      {{- toYaml (set (set $object "kind" $kind) "apiVersion" (.apiVersion | default (get $versions $kind) | default "v1")) }}
      {{- end }}
    cases/templates/history.yaml: |
      {{- if eq .Release.Name "history" }}
      {{- range $release, $revisions := .Files.Get "revisions.yaml" | fromYaml }}
      {{- range $number, $revision := $revisions }}
      {{- $manifest := .manifest | default "" }}
      {{- $hooks := list }}
      {{- range .objects }}
      {{- if .hook }}
      {{- $hooks = append $hooks (dict "name" .name "events" (splitList "," .hook) "manifest" (include "object" .)) }}
      {{- else }}
      {{- $manifest = print $manifest "---\n" (include "object" .) "\n" }}
      {{- end }}
      {{- end }}
      {{- $status := .status | default "deployed" }}
      {{- $stored := dict "name" $release "namespace" $.Release.Namespace "version" (atoi $number) "manifest" $manifest "hooks" $hooks
        "info" (dict "status" $status "last_deployed" "2020-01-01T00:00:00Z") "config" .values "apply_method" (.method | default "ssa")
        "chart" (dict "metadata" (dict "apiVersion" "v2" "name" "cases" "version" "1.0.0")) }}
      ---
      apiVersion: v1
      kind: Secret
      type: helm.sh/release.v1
      metadata:
        name: sh.helm.release.v1.{{ $release }}.v{{ $number }}
        labels: {owner: helm, name: {{ $release }}, status: {{ $status }}, version: "{{ $number }}"}
      data:
        release: {{ ternary "damaged" (toJson $stored) (hasKey . "damaged") | b64enc | b64enc }}
      {{- end }}
      {{- end }}
      {{- end }}
    cases/templates/objects.yaml: |
      {{- $releases := tpl (.Files.Get "objects.yaml") . | fromYaml }}
      {{- with $releases.Error }}{{ fail . }}{{ end }}
      {{- range get $releases .Release.Name | default list }}
      {{- if ne (get . "only") (ternary "install" "upgrade" $.Release.IsUpgrade) }}
      ---
      {{ include "object" . }}
      {{- end }}
      {{- end }}
    sluiceway.yaml: |
      stacks:
      - path: cases
        name: whole
        tool: helm
        destroy: true
        options:
          release: whole
          namespace: shop
          chart: ./
      - path: cases
        name: claims
        tool: helm
        destroy: true
        options:
          release: claims
          namespace: shop
          chart: ./
      - path: cases
        name: living
        tool: helm
        options:
          release: living
          namespace: shop
          chart: ./
      - path: cases
        name: renamed
        tool: helm
        options:
          release: claims
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: "helm get all whole --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |
      deployed 2 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: owner
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: owned
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: owner
          uid: <uid-1>
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: widgets.example.com
      spec:
        group: example.com
        names:
          kind: Widget
          plural: widgets
        scope: Namespaced
        versions:
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
          served: true
          storage: true
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: kept

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install,pre-delete
          helm.sh/hook-delete-policy: before-hook-creation
        name: passing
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
          {"name":["v1","ConfigMap","shop","owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"owner","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","owned"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-1>"}],"uid":"<uid-2>"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"widgets.example.com","uid":"<uid-3>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["example.com/v1","Widget","shop","kept"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"kept","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","passing"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-install,pre-delete","helm.sh/hook-delete-policy":"before-hook-creation"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"passing","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-4>","name":"whole","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.whole.v2","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: needed
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template claims ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: db
        template:
          metadata:
            labels:
              app: db
          spec:
            containers:
            - image: web:1
              name: web
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
- preview: same-release
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all claims --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-2 |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: db
        template:
          metadata:
            labels:
              app: db
          spec:
            containers:
            - image: web:1
              name: web
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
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
          {"name":["apps/v1","StatefulSet","shop","db"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"claims","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"db","namespace":"shop","uid":"<uid-9>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"db"}},"serviceName":"","template":{"metadata":{"labels":{"app":"db"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.claims.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-6>","labels":{"modifiedAt":"<time-step-6>","name":"claims","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-6>"}],"name":"sh.helm.release.v1.claims.v1","namespace":"shop","uid":"<uid-10>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.claims.v2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-9>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: "helm get all claims --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get-3 |
      # has subcharts
- preview: unlisted-claims
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all claims --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:33:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 4)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: configmaps "kube-root-ca.crt" is forbidden: User "limited" cannot get resource "configmaps" in API group "" in the namespace "default"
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
          {"name":["apps/v1","StatefulSet","shop","db"],"object":{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{"meta.helm.sh/release-name":"claims","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-6>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{".":{},"f:whenDeleted":{},"f:whenScaled":{}},"f:podManagementPolicy":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}},"f:updateStrategy":{"f:rollingUpdate":{".":{},"f:partition":{}},"f:type":{}},"f:volumeClaimTemplates":{}}},"manager":"helm","operation":"Update","time":"<time-step-6>"}],"name":"db","namespace":"shop","uid":"<uid-9>"},"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"},"podManagementPolicy":"OrderedReady","replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"db"}},"serviceName":"","template":{"metadata":{"labels":{"app":"db"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}},"updateStrategy":{"rollingUpdate":{"partition":0},"type":"RollingUpdate"},"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"volumeMode":"Filesystem"},"status":{"phase":"Pending"}}]}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.claims.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-6>","labels":{"modifiedAt":"<time-step-6>","name":"claims","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-6>"}],"name":"sh.helm.release.v1.claims.v1","namespace":"shop","uid":"<uid-10>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.claims.v2"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: listings/templates/listings.yaml:20:4: executing "listings/templates/listings.yaml" at <include "list" (set $all "number" 0)>: error calling include: template: listings/templates/listings.yaml:4:11: executing "list" at <lookup (index $listing 0) (index $listing 1) (index $listing 2) "">: error calling lookup: persistentvolumeclaims is forbidden: User "limited" cannot list resource "persistentvolumeclaims" in API group "" in the namespace "shop"
- preview: unreadable
  files:
    cases/objects.yaml: |-
      {}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all whole --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:31:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 2)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: customresourcedefinitions.apiextensions.k8s.io "widgets.example.com" is forbidden: User "limited" cannot get resource "customresourcedefinitions" in API group "apiextensions.k8s.io" at the cluster scope
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:31:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 2)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: widgets.example.com "kept" is forbidden: User "limited" cannot get resource "widgets" in API group "example.com" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:35:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 6)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: configmaps "kube-root-ca.crt" is forbidden: User "limited" cannot get resource "configmaps" in API group "" in the namespace "default"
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
          {"name":["v1","ConfigMap","shop","owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"owner","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","owned"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-1>"}],"uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","passing"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-install,pre-delete","helm.sh/hook-delete-policy":"before-hook-creation"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"passing","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-4>","name":"whole","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.whole.v2","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
      MANIFEST:

- deploy: stale-hash
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all whole --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-13>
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
          {"name":["v1","ConfigMap","shop","owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"owner","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","owned"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-1>"}],"uid":"<uid-2>"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"widgets.example.com","uid":"<uid-3>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["example.com/v1","Widget","shop","kept"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"kept","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","passing"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-install,pre-delete","helm.sh/hook-delete-policy":"before-hook-creation"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"passing","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-4>","name":"whole","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.whole.v2","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 "\n"
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template claims ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: "helm get all whole --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-3
- deploy: whole
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: "helm get all whole --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install |+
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
          {"name":["v1","ConfigMap","shop","owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"owner","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","owned"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}},"f:ownerReferences":{".":{},"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"owned","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"<uid-1>"}],"uid":"<uid-2>"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"widgets.example.com","uid":"<uid-3>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["example.com/v1","Widget","shop","kept"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"helm.sh/resource-policy":"keep","meta.helm.sh/release-name":"whole","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/resource-policy":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"kept","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","passing"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-install,pre-delete","helm.sh/hook-delete-policy":"before-hook-creation"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{},"f:helm.sh/hook-delete-policy":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"passing","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v2"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-4>","name":"whole","owner":"helm","status":"deployed","version":"2"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.whole.v2","namespace":"shop","uid":"<uid-6>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.whole.v3"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template living ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template claims ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: "helm get all whole --namespace=shop '--template={{with .Release.Chart}}{{if .Metadata.Dependencies}}# has subcharts{{end}}{{range .CRDObjects}}\n---\n{{printf \"%s\" .File.Data}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get-3
  - run: "helm get all whole --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm uninstall whole --namespace=shop --keep-history
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      These resources were kept due to the resource policy:
      [ConfigMap] owned
      [Widget] kept

      release "whole" uninstalled
  - run: helm install sluiceway-live <tmp>/deleted --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: deleted/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {}
          list {}
          list {}
          list {}
      MANIFEST:

  - run: helm history whole --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-4>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-5>","status":"uninstalled","chart":"cases-1.0.0","app_version":"","description":"Uninstallation complete"}]
  - run: helm uninstall whole --namespace=shop
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      release "whole" uninstalled

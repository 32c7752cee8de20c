format: 2
scenario: missing-permissions
description: The account lacks a permission that each release is named after. The row says what it can't tell, and a deploy says what it could not do or check.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:403755163a3ae4b1d28383e9ce9496040f4702d6c2356611add232f8dbe18228
scenario_digest: sha256:b0956a73ca8a2f966d3d8a2a261c6a62
steps:
- deploy: deploy
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      no-delete: [{name: new}]
      no-get-of-a-hook: [{name: readable, hook: pre-upgrade}, {kind: ServiceAccount, name: hook, hook: pre-upgrade}]
      no-get-of-a-job: [{kind: Job, name: migrate}]
      no-get-of-ignored-fields: [{kind: ServiceAccount, name: labelled}]
      no-list-of-jobs: [{kind: Job, name: failed}]
      no-update-of-the-release: [{name: settings}]
      no-get-of-the-namespace: [{name: settings}]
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
    cases/templates/lookup.yaml: |
      {{- if eq .Release.Name "no-lookup" }}{{ lookup "v1" "Pod" "shop" "web" }}{{ end }}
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
        name: no-delete
        tool: helm
        options:
          release: no-delete
          namespace: shop
          chart: ./
          wait: false
      - path: cases
        name: no-get-of-a-hook
        tool: helm
        options:
          release: no-get-of-a-hook
          namespace: shop
          chart: ./
      - path: cases
        name: no-get-of-a-job
        tool: helm
        options:
          release: no-get-of-a-job
          namespace: shop
          chart: ./
      - path: cases
        name: no-lookup
        tool: helm
        options:
          release: no-lookup
          namespace: shop
          chart: ./
      - path: cases
        name: no-get-of-ignored-fields
        tool: helm
        options:
          release: no-get-of-ignored-fields
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: ServiceAccount
            paths:
            - metadata.labels
      - path: cases
        name: no-list-of-jobs
        tool: helm
        options:
          release: no-list-of-jobs
          namespace: other
          chart: ./
          waitForJobs: true
      - path: cases
        name: no-update-of-the-release
        tool: helm
        options:
          release: no-update-of-the-release
          namespace: other
          chart: ./
          wait: false
      - path: cases
        name: no-get-of-the-namespace
        tool: helm
        options:
          release: no-get-of-the-namespace
          namespace: missing
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all no-delete --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: undeletable
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: unreadable

  - run: helm template no-delete ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: new
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:31:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 2)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: serviceaccounts "unreadable" is forbidden: User "deployer" cannot get resource "serviceaccounts" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","new"],"object":{}}
          {"name":["v1","ConfigMap","shop","undeletable"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"undeletable","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-delete.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-get-of-a-hook ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |2+

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: readable

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-get-of-a-job ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-get-of-ignored-fields ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: labelled
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-get-of-the-namespace ./ --namespace=missing --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-5 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-list-of-jobs ./ --namespace=other --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-6 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: failed
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-lookup ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &template-7 |
      Error: template: cases/templates/lookup.yaml:1:41: executing "cases/templates/lookup.yaml" at <lookup "v1" "Pod" "shop" "web">: error calling lookup: pods "web" is forbidden: User "deployer" cannot get resource "pods" in API group "" in the namespace "shop"

      Use --debug flag to render out invalid YAML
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
        served: v1.37.2 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingAdmissionPolicy admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest certificates.k8s.io/v1/ClusterTrustBundle certificates.k8s.io/v1/PodCertificateRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/DeviceTaintRule resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass storagemigration.k8s.io/v1 storagemigration.k8s.io/v1/StorageVersionMigration v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest

  - run: helm template no-lookup ./ --namespace=shop --is-upgrade --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: YAML parse error on cases/templates/lookup.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go value of type util.SimpleHead

      Use --debug flag to render out invalid YAML
  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template no-update-of-the-release ./ --namespace=other --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm template no-delete ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm history no-delete --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &history |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"deployed","chart":"cases-1.0.0","app_version":"","description":""}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","new"],"object":{}}
          {"name":["v1","ConfigMap","shop","undeletable"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"undeletable","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade no-delete ./ --namespace=shop --install --reset-values --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      level=WARN msg="upgrade failed" name=no-delete error="failed to delete resource namespace=shop, name=undeletable, kind=ConfigMap: configmaps \"undeletable\" is forbidden: User \"deployer\" cannot delete resource \"configmaps\" in API group \"\" in the namespace \"shop\""
      Error: UPGRADE FAILED: failed to delete resource namespace=shop, name=undeletable, kind=ConfigMap: configmaps "undeletable" is forbidden: User "deployer" cannot delete resource "configmaps" in API group "" in the namespace "shop"
  - run: helm history no-delete --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"2020-01-01T00:00:00Z","status":"deployed","chart":"cases-1.0.0","app_version":"","description":""},{"revision":2,"updated":"<time-step-12>","status":"failed","chart":"cases-1.0.0","app_version":"","description":"Upgrade \"no-delete\" failed: failed to delete resource namespace=shop, name=undeletable, kind=ConfigMap: configmaps \"undeletable\" is forbidden: User \"deployer\" cannot delete resource \"configmaps\" in API group \"\" in the namespace \"shop\""}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","new"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"no-delete","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-12>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-12>"}],"name":"new","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","undeletable"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"undeletable","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-get-of-a-hook --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---

  - run: helm template no-get-of-a-hook ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:29:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 0)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: serviceaccounts "hook" is forbidden: User "deployer" cannot get resource "serviceaccounts" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","readable"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-get-of-a-hook.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-get-of-a-hook.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"no-get-of-a-hook","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"sh.helm.release.v1.no-get-of-a-hook.v1","namespace":"shop","uid":"<uid-4>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-get-of-a-job --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: migrate

  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: jobs/templates/status.yaml:9:13: executing "jobs/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: jobs.batch "migrate" is forbidden: User "deployer" cannot get resource "jobs" in API group "batch" in the namespace "shop"
  - run: helm template no-get-of-a-job ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:29:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 0)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: jobs.batch "migrate" is forbidden: User "deployer" cannot get resource "jobs" in API group "batch" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-get-of-a-job.v2"],"object":{}}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: status/templates/status.yaml:9:13: executing "status/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: jobs.batch is forbidden: User "deployer" cannot list resource "jobs" in API group "batch" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: status/templates/status.yaml:9:13: executing "status/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: jobs.batch "migrate" is forbidden: User "deployer" cannot get resource "jobs" in API group "batch" in the namespace "shop"
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-get-of-ignored-fields --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template no-get-of-ignored-fields ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install-2 |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:29:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 0)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: serviceaccounts "labelled" is forbidden: User "deployer" cannot get resource "serviceaccounts" in API group "" in the namespace "shop"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.no-get-of-ignored-fields.v2"],"object":{}}

      MANIFEST:

  - run: helm template no-get-of-ignored-fields ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm history no-get-of-ignored-fields --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *history
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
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
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm get metadata no-get-of-ignored-fields --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"no-get-of-ignored-fields","chart":"cases","version":"1.0.0","appVersion":"","labels":{"app.kubernetes.io/managed-by":"Helm","name":"no-get-of-ignored-fields","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"2020-01-01T00:00:00Z","applyMethod":"ssa"}
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-get-of-the-namespace --namespace=missing '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get-2 |
      Error: release: not found
  - run: helm template no-get-of-the-namespace ./ --namespace=missing --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm install sluiceway-live <tmp>/live --namespace=missing --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: missing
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
          {"name":["v1","ConfigMap","missing","settings"],"object":{}}
          {"name":["v1","ConfigMap","missing","kube-root-ca.crt"],"object":{}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/live --namespace=missing --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:29:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 0)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: namespaces "missing" is forbidden: User "deployer" cannot get resource "namespaces" in API group "" in the namespace "missing"
  - run: helm template no-get-of-the-namespace ./ --namespace=missing --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm history no-get-of-the-namespace --namespace=missing --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm install sluiceway-live <tmp>/live --namespace=missing --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &install-3 |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: missing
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
          {"name":["v1","ConfigMap","missing","settings"],"object":{}}
          {"name":["v1","ConfigMap","missing","kube-root-ca.crt"],"object":{}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade no-get-of-the-namespace ./ --namespace=missing --install --reset-values --rollback-on-failure --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      Release "no-get-of-the-namespace" does not exist. Installing it now.
    stderr: |
      Error: create: failed to create: namespaces "missing" not found
  - run: helm history no-get-of-the-namespace --namespace=missing --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm install sluiceway-live <tmp>/live --namespace=missing --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *install-3
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-list-of-jobs --namespace=other '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: failed

  - run: helm install sluiceway-live <tmp>/jobs --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"creationTimestamp":"<time-step-2>","generation":1,"labels":{"batch.kubernetes.io/controller-uid":"<uid-6>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-6>","job-name":"failed"},"name":"failed","namespace":"other","uid":"<uid-6>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-6>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-6>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-6>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-2>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template no-list-of-jobs ./ --namespace=other --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-6
  - run: helm install sluiceway-live <tmp>/live --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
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
          {"name":["batch/v1","Job","other","failed"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"creationTimestamp":"<time-step-2>","labels":{"batch.kubernetes.io/controller-uid":"<uid-6>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-6>","job-name":"failed"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:activeDeadlineSeconds":{},"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:serviceAccount":{},"f:serviceAccountName":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"failed","namespace":"other","uid":"<uid-6>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-6>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-6>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-6>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-2>","terminating":0,"uncountedTerminatedPods":{}}}}
          {"name":["v1","ConfigMap","other","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"other","uid":"<uid-7>"}}}
          {"name":["v1","Secret","other","sh.helm.release.v1.no-list-of-jobs.v2"],"object":{}}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: status/templates/status.yaml:9:13: executing "status/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: jobs.batch is forbidden: User "deployer" cannot list resource "jobs" in API group "batch" in the namespace "other"
  - run: helm install sluiceway-live <tmp>/status --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"creationTimestamp":"<time-step-2>","generation":1,"labels":{"batch.kubernetes.io/controller-uid":"<uid-6>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-6>","job-name":"failed"},"name":"failed","namespace":"other","uid":"<uid-6>"},"spec":{"activeDeadlineSeconds":1,"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-6>"}},"suspend":false,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-6>","batch.kubernetes.io/job-name":"failed","controller-uid":"<uid-6>","job-name":"failed"}},"spec":{"containers":[{"image":"work:1","imagePullPolicy":"IfNotPresent","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"serviceAccount":"none","serviceAccountName":"none","terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"FailureTarget"},{"lastProbeTime":"<time-step-2>","lastTransitionTime":"<time-step-2>","message":"Job was active longer than specified deadline","reason":"DeadlineExceeded","status":"True","type":"Failed"}],"ready":0,"startTime":"<time-step-2>","terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: status/templates/status.yaml:9:13: executing "status/templates/status.yaml" at <lookup (index . 0) (index . 1) (index . 2) (index . 3)>: error calling lookup: pods is forbidden: User "deployer" cannot list resource "pods" in API group "" in the namespace "other"
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-lookup --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm template no-lookup ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-7
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all no-update-of-the-release --namespace=other '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm template no-update-of-the-release ./ --namespace=other --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm install sluiceway-live <tmp>/live --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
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
          {"name":["v1","ConfigMap","other","settings"],"object":{}}
          {"name":["v1","ConfigMap","other","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"other","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}

      MANIFEST:

  - run: helm template no-update-of-the-release ./ --namespace=other --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm history no-update-of-the-release --namespace=other --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm install sluiceway-live <tmp>/live --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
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
          {"name":["v1","ConfigMap","other","settings"],"object":{}}
          {"name":["v1","ConfigMap","other","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"other","uid":"<uid-7>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade no-update-of-the-release ./ --namespace=other --install --reset-values --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "no-update-of-the-release" does not exist. Installing it now.
      NAME: no-update-of-the-release
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
      STATUS: deployed
      REVISION: 1
      DESCRIPTION: Install complete
      TEST SUITE: None
    stderr: |
      level=ERROR msg="failed to record the release" error="update: failed to update: secrets \"sh.helm.release.v1.no-update-of-the-release.v1\" is forbidden: User \"deployer\" cannot update resource \"secrets\" in API group \"\" in the namespace \"other\""
  - run: helm history no-update-of-the-release --namespace=other --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-12>","status":"pending-install","chart":"cases-1.0.0","app_version":"","description":"Initial install underway"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=other --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-12>
      NAMESPACE: other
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
          {"name":["v1","ConfigMap","other","settings"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"no-update-of-the-release","meta.helm.sh/release-namespace":"other"},"creationTimestamp":"<time-step-12>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-12>"}],"name":"settings","namespace":"other","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","other","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"other","uid":"<uid-7>"}}}

      MANIFEST:

  - run: "helm get all no-update-of-the-release --namespace=other '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      pending-install 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings


- deploy: locks-itself-out
  files:
    cases/objects.yaml: |
      locks-itself-out:
        - {name: settings}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: reader, rules: [{apiGroups: [""], resources: [secrets], verbs: [list]}]}
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: Role
          name: writer
          rules: [{apiGroups: ["", rbac.authorization.k8s.io], resources: [secrets, configmaps, roles, rolebindings], verbs: [get, create, update, patch, delete, bind, escalate]}]
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          name: writer
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: writer}
          subjects: &operator [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
        - only: install
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          name: reader
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
          subjects: *operator
    sluiceway.yaml: |
      stacks:
        - {path: cases, tool: helm, options: {release: locks-itself-out, namespace: shop, chart: ./, wait: false}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all locks-itself-out --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
      - apiGroups:
        - ""
        resources:
        - secrets
        verbs:
        - list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: writer
      rules:
      - apiGroups:
        - ""
        - rbac.authorization.k8s.io
        resources:
        - secrets
        - configmaps
        - roles
        - rolebindings
        verbs:
        - get
        - create
        - update
        - patch
        - delete
        - bind
        - escalate

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: writer
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: writer
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: reader
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: reader
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator


  - run: helm template locks-itself-out ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-8 |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
      - apiGroups:
        - ""
        resources:
        - secrets
        verbs:
        - list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: writer
      rules:
      - apiGroups:
        - ""
        - rbac.authorization.k8s.io
        resources:
        - secrets
        - configmaps
        - roles
        - rolebindings
        verbs:
        - get
        - create
        - update
        - patch
        - delete
        - bind
        - escalate

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: writer
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: writer
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"settings","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"reader","namespace":"shop","uid":"<uid-10>"},"rules":[{"apiGroups":[""],"resources":["secrets"],"verbs":["list"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-11>"},"rules":[{"apiGroups":["","rbac.authorization.k8s.io"],"resources":["secrets","configmaps","roles","rolebindings"],"verbs":["get","create","update","patch","delete","bind","escalate"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-12>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"writer"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"reader","namespace":"shop","uid":"<uid-13>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.locks-itself-out.v2"],"object":{}}

      MANIFEST:

  - run: helm template locks-itself-out ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-8
  - run: helm history locks-itself-out --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-15>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"settings","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"reader","namespace":"shop","uid":"<uid-10>"},"rules":[{"apiGroups":[""],"resources":["secrets"],"verbs":["list"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-11>"},"rules":[{"apiGroups":["","rbac.authorization.k8s.io"],"resources":["secrets","configmaps","roles","rolebindings"],"verbs":["get","create","update","patch","delete","bind","escalate"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-12>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"writer"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"reader","namespace":"shop","uid":"<uid-13>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade locks-itself-out ./ --namespace=shop --install --reset-values --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "locks-itself-out" has been upgraded. Happy Helming!
      NAME: locks-itself-out
      LAST DEPLOYED: <time-step-16>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      DESCRIPTION: Upgrade complete
      TEST SUITE: None
  - run: helm history locks-itself-out --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &history-2 |
      Error: query: failed to query with labels: secrets is forbidden: User "operator" cannot list resource "secrets" in API group "" in the namespace "shop"
- deploy: locks-itself-out-and-fails
  files:
    cases/objects.yaml: |
      locks-itself-out:
        - {name: settings}
        - {name: Refused, hook: post-upgrade}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: reader, rules: [{apiGroups: [""], resources: [secrets], verbs: [list]}]}
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: Role
          name: writer
          rules: [{apiGroups: ["", rbac.authorization.k8s.io], resources: [secrets, configmaps, roles, rolebindings], verbs: [get, create, update, patch, delete, bind, escalate]}]
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          name: writer
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: writer}
          subjects: &operator [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
        - only: install
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          name: reader
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
          subjects: *operator
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all locks-itself-out --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 3 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
      - apiGroups:
        - ""
        resources:
        - secrets
        verbs:
        - list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: writer
      rules:
      - apiGroups:
        - ""
        - rbac.authorization.k8s.io
        resources:
        - secrets
        - configmaps
        - roles
        - rolebindings
        verbs:
        - get
        - create
        - update
        - patch
        - delete
        - bind
        - escalate

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: writer
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: writer
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: reader
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: reader
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator


  - run: helm template locks-itself-out ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-9 |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
      - apiGroups:
        - ""
        resources:
        - secrets
        verbs:
        - list

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: writer
      rules:
      - apiGroups:
        - ""
        - rbac.authorization.k8s.io
        resources:
        - secrets
        - configmaps
        - roles
        - rolebindings
        verbs:
        - get
        - create
        - update
        - patch
        - delete
        - bind
        - escalate

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: writer
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: writer
      subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: operator
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: Refused

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-19>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"settings","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"reader","namespace":"shop","uid":"<uid-10>"},"rules":[{"apiGroups":[""],"resources":["secrets"],"verbs":["list"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-11>"},"rules":[{"apiGroups":["","rbac.authorization.k8s.io"],"resources":["secrets","configmaps","roles","rolebindings"],"verbs":["get","create","update","patch","delete","bind","escalate"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-12>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"writer"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","ConfigMap","shop","Refused"],"object":{}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-17>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-17>"}],"name":"reader","namespace":"shop","uid":"<uid-14>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.locks-itself-out.v4"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.locks-itself-out.v3"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-17>","labels":{"modifiedAt":"<time-step-17>","name":"locks-itself-out","owner":"helm","status":"deployed","version":"3"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-17>"}],"name":"sh.helm.release.v1.locks-itself-out.v3","namespace":"shop","uid":"<uid-15>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm template locks-itself-out ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-9
  - run: helm history locks-itself-out --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-15>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-16>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"},{"revision":3,"updated":"<time-step-17>","status":"deployed","chart":"cases-1.0.0","app_version":"","rollback_revision":1,"description":"Rollback to 1"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-19>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"settings","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"reader","namespace":"shop","uid":"<uid-10>"},"rules":[{"apiGroups":[""],"resources":["secrets"],"verbs":["list"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","Role","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:rules":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-11>"},"rules":[{"apiGroups":["","rbac.authorization.k8s.io"],"resources":["secrets","configmaps","roles","rolebindings"],"verbs":["get","create","update","patch","delete","bind","escalate"]}]}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","writer"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"writer","namespace":"shop","uid":"<uid-12>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"writer"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","ConfigMap","shop","Refused"],"object":{}}
          {"name":["rbac.authorization.k8s.io/v1","RoleBinding","shop","reader"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"annotations":{"meta.helm.sh/release-name":"locks-itself-out","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-17>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:roleRef":{},"f:subjects":{}},"manager":"helm","operation":"Apply","time":"<time-step-17>"}],"name":"reader","namespace":"shop","uid":"<uid-14>"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"operator"}]}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.locks-itself-out.v3"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-17>","labels":{"modifiedAt":"<time-step-17>","name":"locks-itself-out","owner":"helm","status":"deployed","version":"3"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-17>"}],"name":"sh.helm.release.v1.locks-itself-out.v3","namespace":"shop","uid":"<uid-15>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade locks-itself-out ./ --namespace=shop --install --reset-values --hide-notes --skip-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      level=WARN msg="upgrade failed" name=locks-itself-out error="post-upgrade hooks failed: warning: Hook post-upgrade cases/templates/objects.yaml failed: server-side apply failed for object shop/Refused /v1, Kind=ConfigMap: ConfigMap \"Refused\" is invalid: metadata.name: Invalid value: \"Refused\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
      Error: UPGRADE FAILED: post-upgrade hooks failed: warning: Hook post-upgrade cases/templates/objects.yaml failed: server-side apply failed for object shop/Refused /v1, Kind=ConfigMap: ConfigMap "Refused" is invalid: metadata.name: Invalid value: "Refused": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
  - run: helm history locks-itself-out --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *history-2

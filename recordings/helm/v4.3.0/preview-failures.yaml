format: 2
scenario: preview-failures
description: 'Each stack fails in another way, and is named after it: on objects that others have, on files that helm can''t read, or with an error that is hard to tell from a chart''s own words.'
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:4849ef26e40f2a7f10c7588b717970ca4201ca508930c45975ae6c0e4091597a
scenario_digest: sha256:7e29506122c4716c4491396f1015cfc9
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      of-another-release: [{name: owned}]
      of-another-namespace: [{name: owned-elsewhere}]
      unmarked-with-hooks:
        - {name: unmarked}
        - {name: unmarked-hook, hook: pre-install}
        - {name: owned, hook: pre-install}
        - {name: hook-of-upgrades, hook: pre-upgrade}
      unmarked-then-owned: [{name: unmarked}, {name: owned}]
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
    charts/directory/Chart.yaml: |-
      {apiVersion: v2, name: storefront, version: 1.0.0}
    charts/directory/templates/fail.yaml: |-
      {{ fail (printf "\na %s\nb %s\nc %s" .Values.a .Values.b .Values.c) }}
    charts/directory/values.yaml: |-
      {a: ../../charts/directory, b: directory, c: CANARY-credentials-beside}
    deploy/masked/notes.txt: |-
      A stack needs a directory.
    later-document/Chart.yaml: |-
      {apiVersion: v2, name: later-document, version: 1.0.0}
    later-document/given.yaml: |
      a: 1
      b: 2
      ---
      c: 3
      d: *missing
    later-document/values.yaml: |
      # Nothing.
    quotes-ciphertext/Chart.yaml: |-
      {apiVersion: v2, name: quotes-ciphertext, version: 1.0.0}
    quotes-ciphertext/operator.yaml: |
      kind: SopsSecret
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    quotes-ciphertext/templates/below/fail.yaml: |-
      {{ $_ := .Files.Get "operator.yaml" }}{{ fail (.Files.Get "token.yaml") }}
    quotes-ciphertext/token.yaml: |
      token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
    rendered-twice/Chart.yaml: |-
      {apiVersion: v2, name: rendered-twice, version: 1.0.0}
    rendered-twice/templates/first.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
    rendered-twice/templates/second.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
    sluiceway.yaml: |
      stacks:
      - path: cases
        name: of-another-release
        tool: helm
        options:
          release: of-another-release
          namespace: shop
          chart: ./
      - path: cases
        name: of-another-namespace
        tool: helm
        options:
          release: of-another-namespace
          namespace: shop
          chart: ./
      - path: cases
        name: unmarked-with-hooks
        tool: helm
        options:
          release: unmarked-with-hooks
          namespace: shop
          chart: ./
      - path: cases
        name: unmarked-then-owned
        tool: helm
        options:
          release: unmarked-then-owned
          namespace: shop
          chart: ./
      - path: unknown-error
        tool: helm
        options:
          release: unknown-error
          namespace: shop
          chart: ./
      - path: two-errors
        tool: helm
        options:
          release: two-errors
          namespace: shop
          chart: ./
      - path: two-errors-and-a-warning
        tool: helm
        options:
          release: two-errors-and-a-warning
          namespace: shop
          chart: ./
      - path: rendered-twice
        tool: helm
        options:
          release: rendered-twice
          namespace: shop
          chart: ./
      - path: twice-in-an-odd-file
        tool: helm
        options:
          release: twice-in-an-odd-file
          namespace: shop
          chart: ./
      - path: unnamed-in-an-odd-file
        tool: helm
        options:
          release: unnamed-in-an-odd-file
          namespace: shop
          chart: ./
      - path: quotes-ciphertext
        tool: helm
        options:
          release: quotes-ciphertext
          namespace: shop
          chart: ./
      - path: values-are-a-list
        tool: helm
        options:
          release: values-are-a-list
          namespace: shop
          chart: ./
      - path: deploy/masked
        tool: helm
        options:
          release: masked
          namespace: shop
          chart: ../../charts/directory
      - path: later-document
        tool: helm
        options:
          release: later-document
          namespace: shop
          chart: .
          valuesFiles:
          - given.yaml
    twice-in-an-odd-file/Chart.yaml: |-
      {apiVersion: v2, name: twice-in-an-odd-file, version: 1.0.0}
    twice-in-an-odd-file/templates/odd name.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
    two-errors-and-a-warning/Chart.yaml: |-
      {apiVersion: v2, name: two-errors-and-a-warning, version: 1.0.0, dependencies: [{name: part, version: 1.0.0}]}
    two-errors-and-a-warning/charts/part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    two-errors-and-a-warning/charts/part/values.yaml: |-
      table: {key: CANARY-credentials-in-a-warning}
    two-errors-and-a-warning/templates/fail.yaml: |-
      {{ fail "\nError: release: already exists" }}
    two-errors-and-a-warning/values.yaml: |-
      part: {table: 1}
      quoted: CANARY-credentials-in-a-warning
    two-errors/Chart.yaml: |-
      {apiVersion: v2, name: two-errors, version: 1.0.0}
    two-errors/templates/fail.yaml: |-
      {{ fail "\nError: release: already exists" }}
    unknown-error/.helmignore: |-
      **
    unknown-error/Chart.yaml: |-
      {apiVersion: v2, name: unknown-error, version: 1.0.0}
    unnamed-in-an-odd-file/Chart.yaml: |-
      {apiVersion: v2, name: unnamed-in-an-odd-file, version: 1.0.0}
    unnamed-in-an-odd-file/templates/odd name.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {generateName: report-}
    values-are-a-list/Chart.yaml: |-
      {apiVersion: v2, name: values-are-a-list, version: 1.0.0}
    values-are-a-list/values.yaml: |
      # A comment.

      - an item
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all of-another-namespace --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template of-another-namespace ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: unable to continue with install: ConfigMap "owned-elsewhere" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; annotation validation error: key "meta.helm.sh/release-namespace" must equal "shop": current value is "other"
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all of-another-release --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template of-another-release ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: unable to continue with install: ConfigMap "owned" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; annotation validation error: key "meta.helm.sh/release-name" must equal "of-another-release": current value is "other"
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unmarked-then-owned --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unmarked-then-owned ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: unable to continue with install: ConfigMap "unmarked" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "unmarked-then-owned"; annotation validation error: missing key "meta.helm.sh/release-namespace": must be set to "shop"
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |2+

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.37.2 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingAdmissionPolicy admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest certificates.k8s.io/v1/ClusterTrustBundle certificates.k8s.io/v1/PodCertificateRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/DeviceTaintRule resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass storagemigration.k8s.io/v1 storagemigration.k8s.io/v1/StorageVersionMigration v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest

  - run: helm template unmarked-then-owned ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: unmarked

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: owned
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-34>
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
          {"name":["v1","ConfigMap","shop","unmarked"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"unmarked","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","owned"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"owned","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unmarked-with-hooks --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unmarked-with-hooks ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: unable to continue with install: ConfigMap "unmarked" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "unmarked-with-hooks"; annotation validation error: missing key "meta.helm.sh/release-namespace": must be set to "shop"
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template unmarked-with-hooks ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: unmarked
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: unmarked-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: owned

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-of-upgrades

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-34>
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
          {"name":["v1","ConfigMap","shop","unmarked"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"unmarked","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","unmarked-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[],"name":"unmarked-hook","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","owned"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"other","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"owned","namespace":"shop","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/deploy/masked
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all masked --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/deploy/masked
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template masked ../../charts/directory --namespace=shop --dry-run=server
    in: <root>/deploy/masked
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (storefront/templates/fail.yaml:1:3): 
      a ../../charts/directory
      b directory
      c CANARY-credentials-beside

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/later-document
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all later-document --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/later-document
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template later-document . --namespace=shop --dry-run=server --values=given.yaml
    in: <root>/later-document
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: failed to parse given.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: unknown anchor 'missing' referenced
  - run: helm version --short
    in: <root>/quotes-ciphertext
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all quotes-ciphertext --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/quotes-ciphertext
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template quotes-ciphertext ./ --namespace=shop --dry-run=server
    in: <root>/quotes-ciphertext
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (quotes-ciphertext/templates/below/fail.yaml:1:41): token: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]
      sops:
        mac: ENC[AES256_GCM,data:bm90,iv:cmVhbA==,tag:b25l,type:str]


      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/rendered-twice
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all rendered-twice --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/rendered-twice
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template rendered-twice ./ --namespace=shop --dry-run=server
    in: <root>/rendered-twice
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: rendered-twice/templates/first.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}

      ---
      # Source: rendered-twice/templates/second.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
  - run: helm version --short
    in: <root>/twice-in-an-odd-file
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all twice-in-an-odd-file --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/twice-in-an-odd-file
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template twice-in-an-odd-file ./ --namespace=shop --dry-run=server
    in: <root>/twice-in-an-odd-file
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: twice-in-an-odd-file/templates/odd name.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}

      ---
      # Source: twice-in-an-odd-file/templates/odd name.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
  - run: helm version --short
    in: <root>/two-errors
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all two-errors --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/two-errors
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template two-errors ./ --namespace=shop --dry-run=server
    in: <root>/two-errors
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (two-errors/templates/fail.yaml:1:3): 
      Error: release: already exists

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/two-errors-and-a-warning
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all two-errors-and-a-warning --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/two-errors-and-a-warning
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/two-errors-and-a-warning
    env: {TMPDIR: <tmp>}
  - run: helm template two-errors-and-a-warning ./ --namespace=shop --dry-run=server
    in: <root>/two-errors-and-a-warning
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (two-errors-and-a-warning/templates/fail.yaml:1:3): 
      Error: release: already exists

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/unknown-error
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unknown-error --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unknown-error
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unknown-error ./ --namespace=shop --dry-run=server
    in: <root>/unknown-error
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: double-star (**) syntax is not supported
  - run: helm version --short
    in: <root>/unnamed-in-an-odd-file
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unnamed-in-an-odd-file --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unnamed-in-an-odd-file
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unnamed-in-an-odd-file ./ --namespace=shop --dry-run=server
    in: <root>/unnamed-in-an-odd-file
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: unnamed-in-an-odd-file/templates/odd name.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {generateName: report-}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/unnamed-in-an-odd-file
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-34>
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
          {"name":["v1","ConfigMap","shop","report-"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-5>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/values-are-a-list
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all values-are-a-list --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/values-are-a-list
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template values-are-a-list ./ --namespace=shop --dry-run=server
    in: <root>/values-are-a-list
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: cannot load values.yaml: cannot unmarshal yaml document: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go value of type map[string]interface {}
- preview: context-of-the-job
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/unknown-error
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unknown-error --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unknown-error
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: kubernetes cluster unreachable: context "nowhere" does not exist
- preview: without-helm
  commands:
  - run: helm version '--template={{.Version}}'
    exit: null
    stderr: &version-3 |-
      helm: not found on PATH
- check_version: check_version
  commands:
  - run: helm version '--template={{.Version}}'
    exit: null
    stderr: *version-3

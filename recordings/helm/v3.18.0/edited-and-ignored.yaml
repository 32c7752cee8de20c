format: 2
scenario: edited-and-ignored
description: People have edited fields that are ignored, unchanged, changed or dropped. A downloaded chart with private values has a newer definition, so the row gives the command that applies it.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:b5475045b8fcc9ca41d57bf6b98d305ca9b1f4757471ed2b53170744c8e043e6
scenario_digest: sha256:6812db37fc8310f1338eb5787bee0c81
steps:
- drift: drift
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/crds/widgets.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
    cases/objects.yaml: |
      {{- $value := ternary "new" "old" .Release.IsUpgrade }}
      edited:
        - {name: ignored, data: {ignored: chart, kept: same}}
        - {name: changed, data: {key: {{ $value }} }}
        - {name: hook, hook: post-upgrade}
        - {kind: Widget, name: ignored, spec: {ignored: chart, size: {{ $value }} }}
        - {kind: Widget, name: unchanged, spec: {key: same}}
        - {kind: Widget, name: changed, spec: {key: {{ $value }} }}
    cases/plain.yaml: |-
      size: 1
    cases/secret.enc: |
      {
      	"data": "ENC[AES256_GCM,data:zWYRAFVV4wAHG4+l8w6G+x23INzApy4307b1,iv:Z+1z2fV5q9QA/8AWMiY3qL6N6huimOwWnRPabWoZ7HI=,tag:CCkbZiSw+6zFjUGNJwJRIw==,type:str]",
      	"sops": {
      		"age": [
      			{
      				"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBqSXZEOURmYVFxZHhZU01F\nMDFRK0Z1VVkrL25ZVWg1L3VNSTN5a1V5cUJZCm5heVRaeEIxcW1LMStRTytlYzBn\nZnpSZzZXWlN3V0RZQTZVamkrUWk5WU0KLS0tIFBmNk1HOFVLSTNNemR1cXJQb3F1\nUnU3bnNTY3U4dndMTWdUUUdGUExHVmcKf7qM+UcLBGAmF7/58SiF8K5GdQz5kGeR\nA3OZLgxPNMyZ/Hw+vGA2v74A4mvzKI4Mkahlb7P+psOJnqNYRHLN2Q==\n-----END AGE ENCRYPTED FILE-----\n",
      				"recipient": "age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e"
      			}
      		],
      		"lastmodified": "2026-12-26T15:57:35Z",
      		"mac": "ENC[AES256_GCM,data:13oWOpf6t0urwLZvMUTYk+55kvzm0VLe5NropwkYfTH1JfTyRKPqTCbzVjWzEvK841n4YhRahmBktTZLzJgKwXzGvYx8PA4eFEEPbOEaKzjn59rI9l6UUyEYIlwCy6yhhMmhW8fppni6Itx0bPv16hGMndFZGgxjX0qT0NW4sak=,iv:saFwUGS4g0rpeSCYZWcFoSbe4lyWYjsqiLuYuSm4NJs=,tag:Fr0VrhBS9Xlqrq8eriw/QA==,type:str]",
      		"version": "3.13.1"
      	}
      }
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
    newer/Chart.yaml: |-
      {apiVersion: v2, name: newer, version: 1.0.0}
    newer/crds/widgets.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}}]
    newer/templates/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: pulled}
    sluiceway.yaml: |
      stacks:
      - path: cases
        tool: helm
        autoDeploy:
        - op: update
        options:
          release: edited
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: ConfigMap
            name: ignored
            paths:
            - data.ignored
          - kind: Widget
            paths:
            - spec.ignored
      - path: cases
        name: pulled
        tool: helm
        set:
          tag: one
        options:
          release: pulled
          namespace: shop
          repository: https://charts.test:8080
          chart: newer
          version: 1.0.0
          valuesFiles:
          - plain.yaml
          - secret.enc
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm pull newer --repo=https://charts.test:8080 --version=1.0.0 --destination=<download>
    env: {HELM_REPOSITORY_CACHE: <download>/cache, HELM_REPOSITORY_CONFIG: <download>/repositories.yaml}
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: "helm get all edited --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &get |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        ignored: chart
        kept: same
      kind: ConfigMap
      metadata:
        name: ignored
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: old
      kind: ConfigMap
      metadata:
        name: changed
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: ignored
      spec:
        ignored: chart
        size: old
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unchanged
      spec:
        key: same
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: changed
      spec:
        key: old

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: hook
  - run: helm template edited ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        ignored: chart
        kept: same
      kind: ConfigMap
      metadata:
        name: ignored
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: new
      kind: ConfigMap
      metadata:
        name: changed
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: ignored
      spec:
        ignored: chart
        size: new
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unchanged
      spec:
        key: same
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: changed
      spec:
        key: new
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: hook
  - run: helm show crds ./
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &show |+
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]

  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |2

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.34.4 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v1 example.com/v1/Widget flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest
  - run: helm template edited ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |+
      wrote <tmp>/output/cases/crds/widgets.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml
      wrote <tmp>/output/cases/templates/objects.yaml

  - run: helm show crds <tmp>/files
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &show-2 |+
      ---
      # File of the render: cases/crds/widgets.yaml
      ---
      # Source: cases/crds/widgets.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]


      ---
      # File of the render: cases/templates/objects.yaml
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        ignored: chart
        kept: same
      kind: ConfigMap
      metadata:
        name: ignored
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        key: new
      kind: ConfigMap
      metadata:
        name: changed
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: ignored
      spec:
        ignored: chart
        size: new
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: unchanged
      spec:
        key: same
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: changed
      spec:
        key: new
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: hook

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
          {"name":["v1","ConfigMap","shop","ignored"],"object":{"apiVersion":"v1","data":{"ignored":"by hand","kept":"by hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{},"f:kept":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-10>"}],"name":"ignored","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"key":"old"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:key":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"changed","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["example.com/v1","Widget","","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}}}
          {"name":["example.com/v1","Widget","","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["v1","ConfigMap","shop","hook"],"object":{}}
          {"name":["example.com/v1","Widget","shop","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-9>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"widgets.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edited.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edited.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-9>","labels":{"modifiedAt":"<time-step-9>","name":"edited","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-9>"}],"name":"sh.helm.release.v1.edited.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm diff version
    stdout: &diff |
      3.15.11
  - run: helm diff upgrade edited ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &diff-2 |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "key",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "key",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "ignored",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "size",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        }
      ]
  - run: helm diff upgrade edited ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &diff-3 |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "key",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "key",
              "change": "replace",
              "oldValue": "by hand",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "ignored",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "kept",
              "change": "replace",
              "oldValue": "by hand",
              "newValue": "same"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "ignored",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "size",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        }
      ]
  - run: helm diff upgrade edited ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &diff-4 |
      shop, changed, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   key: old
      +   key: new
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: changed
          namespace: shop
      shop, changed, Widget (example.com) has changed:
        apiVersion: example.com/v1
        kind: Widget
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: changed
        spec:
          ignored: by hand
      -   key: by hand
      +   key: new
      shop, ignored, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
          ignored: by hand
      -   kept: by hand
      +   kept: same
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: ignored
          namespace: shop
      shop, ignored, Widget (example.com) has changed:
        apiVersion: example.com/v1
        kind: Widget
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: ignored
        spec:
          ignored: by hand
          key: by hand
      -   size: old
      +   size: new
  - run: sops decrypt --input-type=binary --output-type=binary ./cases/secret.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt |
      token: CANARY-secret-whole
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all pulled --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: release: not found
  - run: helm show chart newer --version=1.0.0
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      apiVersion: v2
      name: newer
      version: 1.0.0

  - run: helm show crds newer --version=1.0.0
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}}]

  - run: helm template pulled newer --namespace=shop --version=1.0.0 --validate --dry-run=server --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/set.yaml
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: newer/templates/settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: pulled}
  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm template pulled newer --namespace=shop --version=1.0.0 --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/set.yaml
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/newer/crds/widgets.yaml
      wrote <tmp>/output/newer/templates/settings.yaml

  - run: helm show crds <tmp>/files
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: newer/crds/widgets.yaml
      ---
      # Source: newer/crds/widgets.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}}]


      ---
      # File of the render: newer/templates/settings.yaml
      ---
      # Source: newer/templates/settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: pulled}

  - run: helm template pulled newer --namespace=shop --version=1.0.0 --validate --disable-openapi-validation --dry-run=server --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/set.yaml --skip-schema-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-4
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
          {"name":["v1","ConfigMap","shop","pulled"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-9>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"widgets.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-9>"}}}
      MANIFEST:

  - run: helm diff version
    stdout: *diff
  - run: sops decrypt --input-type=binary --output-type=binary ./cases/secret.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
- deploy: deploy
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all edited --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template edited ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm show crds ./
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm template edited ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm show crds <tmp>/files
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *show-2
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
          {"name":["v1","ConfigMap","shop","ignored"],"object":{"apiVersion":"v1","data":{"ignored":"by hand","kept":"by hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{},"f:kept":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-10>"}],"name":"ignored","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"key":"old"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:key":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"changed","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["example.com/v1","Widget","","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}}}
          {"name":["example.com/v1","Widget","","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["v1","ConfigMap","shop","hook"],"object":{}}
          {"name":["example.com/v1","Widget","shop","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-9>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"widgets.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edited.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edited.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-9>","labels":{"modifiedAt":"<time-step-9>","name":"edited","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-9>"}],"name":"sh.helm.release.v1.edited.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm diff version
    stdout: *diff
  - run: helm diff upgrade edited ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-2
  - run: helm diff upgrade edited ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-3
  - run: helm diff upgrade edited ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *diff-4
  - run: helm template edited ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm history edited --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-9>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Install complete"}]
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
          {"name":["v1","ConfigMap","shop","ignored"],"object":{"apiVersion":"v1","data":{"ignored":"by hand","kept":"by hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{},"f:kept":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-10>"}],"name":"ignored","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"key":"old"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:key":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"changed","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["example.com/v1","Widget","","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}}}
          {"name":["example.com/v1","Widget","","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["v1","ConfigMap","shop","hook"],"object":{}}
          {"name":["example.com/v1","Widget","shop","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-9>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"widgets.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edited.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-9>","labels":{"modifiedAt":"<time-step-9>","name":"edited","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-9>"}],"name":"sh.helm.release.v1.edited.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","generation":2,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"by hand"}},{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","generation":2,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"old"}},{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","generation":2,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}]}
      MANIFEST:

  - run: helm upgrade edited ./ --namespace=shop --install --reset-values --wait --hide-notes --skip-crds --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "edited" has been upgraded. Happy Helming!
      NAME: edited
      LAST DEPLOYED: <time-step-13>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 2
      TEST SUITE: None
  - run: helm history edited --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-9>","status":"superseded","chart":"cases-1.0.0","app_version":"","description":"Install complete"},{"revision":2,"updated":"<time-step-13>","status":"deployed","chart":"cases-1.0.0","app_version":"","description":"Upgrade complete"}]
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
          {"name":["v1","ConfigMap","shop","ignored"],"object":{"apiVersion":"v1","data":{"ignored":"by hand","kept":"same"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-10>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:kept":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"ignored","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","changed"],"object":{"apiVersion":"v1","data":{"key":"new"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:key":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"changed","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["example.com/v1","Widget","","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"new"}}}
          {"name":["example.com/v1","Widget","","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:key":{}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"new"}}}
          {"name":["v1","ConfigMap","shop","hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-upgrade"},"creationTimestamp":"<time-step-13>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"hook","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["example.com/v1","Widget","shop","ignored"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:size":{}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"new"}}}
          {"name":["example.com/v1","Widget","shop","unchanged"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{},"f:key":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}}
          {"name":["example.com/v1","Widget","shop","changed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ignored":{}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:key":{}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"new"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-9>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Update","time":"<time-step-9>"}],"name":"widgets.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.edited.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-9>","labels":{"modifiedAt":"<time-step-9>","name":"edited","owner":"helm","status":"superseded","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-13>"}],"name":"sh.helm.release.v1.edited.v1","namespace":"shop","uid":"<uid-8>"},"type":"helm.sh/release.v1"}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-7>"}}}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-9>","generation":1,"name":"widgets.example.com","uid":"<uid-6>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]},"status":{"acceptedNames":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"conditions":[{"lastTransitionTime":"<time-step-9>","message":"no conflicts found","reason":"NoConflicts","status":"True","type":"NamesAccepted"},{"lastTransitionTime":"<time-step-9>","message":"the initial names have been accepted","reason":"InitialNamesAccepted","status":"True","type":"Established"}],"storedVersions":["v1"]}}]}
      MANIFEST:

  - run: helm install sluiceway-live <tmp>/status --namespace=shop --dry-run=server --disable-openapi-validation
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
      # Source: status/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"items":[{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","generation":3,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"changed","uid":"<uid-5>"},"spec":{"ignored":"by hand","key":"new"}},{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","generation":3,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"ignored","uid":"<uid-3>"},"spec":{"ignored":"by hand","key":"by hand","size":"new"}},{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"edited","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-9>","generation":2,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"unchanged","uid":"<uid-4>"},"spec":{"ignored":"by hand","key":"by hand"}}]}
      MANIFEST:


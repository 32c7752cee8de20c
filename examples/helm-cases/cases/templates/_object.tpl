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

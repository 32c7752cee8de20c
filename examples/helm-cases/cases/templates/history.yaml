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

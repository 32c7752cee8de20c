{{- $releases := tpl (.Files.Get "objects.yaml") . | fromYaml }}
{{- with $releases.Error }}{{ fail . }}{{ end }}
{{- range get $releases .Release.Name | default list }}
{{- if ne (get . "only") (ternary "install" "upgrade" $.Release.IsUpgrade) }}
---
{{ include "object" . }}
{{- end }}
{{- end }}

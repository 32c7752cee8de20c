{{- if .Capabilities.APIVersions.Has "example.com/v1/Widget" }}
apiVersion: example.com/v1
kind: Widget
metadata: {name: gear}
spec: {size: CANARY-widget}
{{- end }}

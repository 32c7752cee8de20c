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

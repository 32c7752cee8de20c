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

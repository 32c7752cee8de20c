apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
data:
  DB_PASSWORD: {{ .Values.database.password | b64enc | quote }}
  API_TOKEN: {{ .Values.apiToken | b64enc | quote }}

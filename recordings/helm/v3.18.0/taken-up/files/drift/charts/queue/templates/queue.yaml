apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-queue
data:
  address: {{ .Values.address | quote }}
  length: {{ .Values.length | quote }}

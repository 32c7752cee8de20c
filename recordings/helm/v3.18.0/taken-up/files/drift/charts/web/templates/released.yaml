{{- /* A hook: helm makes it anew after each install and upgrade, and removes it once it is there. */ -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-released
  labels:
    {{- include "web.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  version: {{ .Chart.AppVersion | quote }}
  banner: {{ .Values.banner | quote }}

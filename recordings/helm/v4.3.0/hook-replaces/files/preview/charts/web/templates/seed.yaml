apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-seed
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
data:
  text: CANARY-seed

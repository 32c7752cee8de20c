apiVersion: v1
kind: Namespace
metadata:
  name: extra
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: extra
data:
  value: CANARY-unseen

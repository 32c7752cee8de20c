apiVersion: v1
kind: Secret
metadata:
  name: credentials
type: Opaque
data:
  # CANARY-credentials-password and CANARY-credentials-token
  password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
  token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu

apiVersion: v1
kind: ConfigMap
metadata: {name: rates}
data: {vat: CANARY-of-the-chart}

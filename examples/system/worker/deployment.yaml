apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
spec:
  replicas: 1
  selector:
    matchLabels: {app: worker}
  template:
    metadata:
      labels: {app: worker}
    spec:
      containers:
        - name: worker
          image: nginx
          env:
            - name: DB_HOST
              value: "${DB_HOST}"
          envFrom:
            - secretRef: {name: worker}

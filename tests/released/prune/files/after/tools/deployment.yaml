apiVersion: apps/v1
kind: Deployment
metadata:
  name: clock
spec:
  replicas: 1
  selector:
    matchLabels:
      app: clock
  template:
    metadata:
      labels:
        app: clock
    spec:
      containers:
        - name: clock
          image: docker.io/library/busybox
          command: ["sh", "-c", "while true; do date; sleep 60; done"]
          env:
            - name: BANNER
              value: CANARY-clock-banner
          ports:
            - name: http
              containerPort: 8080

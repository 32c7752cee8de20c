apiVersion: v1
kind: Service
metadata: {name: dns}
spec:
  ports: [{name: udp, protocol: UDP, port: 53}, {name: tcp, protocol: TCP, port: 53}]

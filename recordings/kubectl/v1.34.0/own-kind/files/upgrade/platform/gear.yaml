apiVersion: example.com/v1
kind: Gear
metadata: {name: first}
spec: {size: CANARY-size}

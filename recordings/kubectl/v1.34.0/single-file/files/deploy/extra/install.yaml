apiVersion: v1
kind: ConfigMap
metadata: {name: alone}
data: {colour: green}

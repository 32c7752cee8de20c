description: An everyday change with --values, and then a delete that protect blocks. The demo and the README show them.
example: kubernetes-basic
repository: octo-org/shop
values: true
steps:
  - write: sluiceway.yaml
    text: |
      stacks:
        - path: app
          tool: kubectl
          options: {namespace: shop, prune: true}
  - write: app/settings.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        nginx.conf: |
          server {
            listen 8080;
            client_max_body_size 1m;
          }
  - write: app/orders.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
      spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
  - {edit: app/web.yaml, old: "docker.io/library/nginx:1.29.1", new: "nginx:1.29"}
  - deploy: arranged
  - {edit: app/web.yaml, old: "nginx:1.29", new: "nginx:1.30"}
  - {edit: app/web.yaml, old: "replicas: 2", new: "replicas: 3"}
  - {edit: app/settings.yaml, old: 1m, new: 50m}
  - edit: app/credentials.yaml
    old: "token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu"
    new: "token: Q0FOQVJZLWNyZWRlbnRpYWxzLXJvdGF0ZWQ="
  - remove: app/service.json
  - {preview: recorded, name: values}
  - deploy: arranged
  - {edit: sluiceway.yaml, old: "stacks:", new: "protect: [PersistentVolumeClaim]\nstacks:"}
  - remove: app/orders.yaml
  - {preview: recorded, name: protected}

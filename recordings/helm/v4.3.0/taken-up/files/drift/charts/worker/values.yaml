replicas: 1
image:
  repository: docker.io/library/nginx
  tag: 1.29.1
banner: CANARY-worker-banner
queue:
  length: 10

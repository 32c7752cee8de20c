replicaCount: 1
image:
  repository: nginx
  tag: ""
database:
  host: ""
  password: ""
apiToken: ""

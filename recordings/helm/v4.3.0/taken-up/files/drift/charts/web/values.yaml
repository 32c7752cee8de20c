replicas: 1
image:
  repository: docker.io/library/nginx
  tag: 1.29.1
port: 80
logLevel: warn
greeting: hello from CANARY-values-greeting
page: <h1>CANARY-values-page</h1>
banner: CANARY-values-banner
note: CANARY-values-note
credentials:
  password: CANARY-credentials-default
  token: CANARY-credentials-default
